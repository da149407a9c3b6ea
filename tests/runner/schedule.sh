# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# Which parts of scenarios.sh a run takes, in which order, and which of them run side by side. Each of two lanes has its own lab hosts.

# A real cluster, and a simulated creation with three masters.
daily_parts=(RealCluster CreateCluster)
# No part of the rotation starts after this minute of the run, so that the longest still ends within 45 minutes on two slow cores.
last_start=34
# The real clusters of --release.
release_methods=(
  -method '*.RealClusterTests.Browser_*' -method '*.ClassicExampleTests.*' -method '*.AdoptionTests.Sealos3_*'
  -method '*.GatewayTests.Visitors_*'
)
# For a part that minutes.tsv lacks: the average of --full.
default_minutes=7

run_scenarios() {
  local name parts
  if [ "$mode" = daily ] && is_selected e2e; then
    for _ in $($e2e -list methods -noLogo -noColor -trait Slow=yes -class- '*.UpstreamTests'); do
      count_skipped "too slow for every day: run it with ./test --full"
    done
  fi
  if [ -n "$no_lab" ]; then run_without_lab; else "start_${mode}_lanes"; fi
  wait_for_background
  for name in "${named_tests[@]}"; do
    CLUSTERPANEL_TEST_FULL=yes run_xunit "EndToEnd.Tests-${name%.}" "$e2e" -method "*.${name/./Tests.}*"
  done
  if is_selected_with_lab full; then
    mapfile -t parts < <(printf '%s\n' real-contract cgroup2 | share_of_this_shard)
    run_lane 1 "${parts[@]}"
  fi
}

run_without_lab() { # Most classes skip themselves, so only the longest gets a process of its own.
  local filter=(-trait- Slow=yes)
  is_selected e2e || return 0
  if [ "$mode" = full ]; then filter=(); fi
  in_background run_xunit EndToEnd.Tests-OpenPageTests "$e2e" -class '*.OpenPageTests'
  run_xunit EndToEnd.Tests "$e2e" -class- '*.OpenPageTests' "${filter[@]}"
}

start_daily_lanes() {
  local part parts
  [ -n "$only" ] || rotates=yes
  mapfile -t parts < <({ list_scripts; list_e2e classes -trait- Slow=yes; } | changed_parts_first)
  if [ -n "$rotation" ]; then
    for part in ${rotation//,/ }; do [[ " ${parts[*]} " =~ \ $part\  ]] || refuse "--rotation: \"$part\" is not among: ${parts[*]}"; done
    IFS=, read -ra parts <<< "$rotation"
  fi
  if is_selected e2e; then parts=("${daily_parts[@]}" "${parts[@]}"); fi
  in_background run_lane 1 "${parts[@]}"
  in_background run_lane 2 "${parts[@]}"
}

start_release_lanes() { # The commit chooses one fault for a creation, and one for a maintenance with an upgrade.
  local real sample
  mapfile -t real < <(list_e2e methods "${release_methods[@]}")
  sample=(
    "$(list_e2e tests -method '*.CrashMatrixTests.Create_FaultInEveryStage*' | shuffle_by_commit | sed -n 1p)"
    "$(list_e2e tests -class '*.PanelFaultsTests' -class '*.HostFaultsTests' | shuffle_by_commit | sed -n 1p)"
  )
  in_background run_lane 1 "${real[@]}" "${sample[@]}"
  in_background run_lane 2 "${sample[@]}"
}

start_full_lanes() { # Two cores carry only one real cluster, so the second lane has only simulated ones.
  local parts simulated
  mapfile -t parts < <({ list_scripts; list_e2e tests; } | share_of_this_shard)
  { list_e2e tests -trait Load=Light; list_e2e tests -trait- Slow=yes -class- '*.RealClusterTests'; } > "$run_folder/simulated"
  mapfile -t simulated < <(printf '%s\n' "${parts[@]}" | grep -xFf "$run_folder/simulated")
  mapfile -t parts < <(printf '%s\n' "${parts[@]}" | grep -vxFf "$run_folder/simulated" | grep .)
  in_background run_lane 1 "${parts[@]}" "${simulated[@]}"
  in_background run_lane 2 "${simulated[@]}"
}

share_of_this_shard() { # Filters parts. The longest comes first, and each goes to the shard that has the least so far.
  awk -v minutes=$default_minutes 'NR == FNR { known[$1] = $2; next } { print ($1 in known ? known[$1] : minutes), $1 }' \
    tests/runner/minutes.tsv - | LC_ALL=C sort -k 1,1nr -k 2 |
    awk -v own="${shard%/*}" -v all="${shard#*/}" '{
      least = 1
      for (i = 2; i <= all; i++) if (total[i] + 0 < total[least] + 0) least = i
      total[least] += $1
      if (least == own) print $2
    }'
}

shuffle_by_commit() {
  local part
  while read -r part; do echo "$(echo "$commit $part" | sha256sum | cut -c 1-16) $part"; done | sort | cut -d ' ' -f 2
}

changed_parts_first() { # Sorts parts: first those whose files have changed on the last day with commits.
  local base part sources
  base=$(git rev-list -1 --before="$(($(git log -1 --format=%ct 2> /dev/null || echo 0) - 86400))" HEAD 2> /dev/null) || :
  shuffle_by_commit | while read -r part; do
    read -ra sources <<< "$(sources_of "$part")"
    if git diff --quiet "${base:-HEAD}" -- "${sources[@]}" 2> /dev/null; then echo "1 $part"; else echo "0 $part"; fi
  done | sort -s -k 1,1 | cut -d ' ' -f 2
}

has_its_turn() { # PART
  if [ -z "${rotates:-}" ] || [[ " ${daily_parts[*]} " =~ \ $1\  ]]; then return 0; fi
  [ -n "$rotation" ] || [ $SECONDS -lt $((last_start * 60)) ] || return 1
  echo "$1" >> "$run_folder/turns"
}

run_lane() ( # NUMBER PART…: runs each part that no other lane has taken
  [ "$1" = 1 ] || export CLUSTERPANEL_LAB_{IMAGE="${CLUSTERPANEL_LAB_IMAGE:-$lab/image}",NET="10.203.$1",DIR="$lab/lane-$1"}
  for part in "${@:2}"; do
    mkdir "$run_folder/taken-$part" 2> /dev/null || continue
    if ! has_its_turn "$part"; then
      count_skipped "$part: not its turn in this run"
    elif [ -s "output/passed/$part" ]; then
      cat "output/passed/$part" >> "$run_folder/counts"
    else
      run_and_record "$part"
    fi
  done
)

run_and_record() { # PART
  local counts_file=$run_folder/counts-$1 began=$SECONDS
  run_part "$1"
  cat "$counts_file" >> "$run_folder/counts"
  # One that has skipped something runs again, and says why.
  if grep -qv ' 0 0$' "$counts_file"; then return; fi
  sed "s/\$/ $commit/" "$counts_file" > "output/passed/$1"
  printf '%s\t%s\t%s\n' "$1" $(((SECONDS - began + 59) / 60)) "$commit" >> output/minutes.tsv
}
