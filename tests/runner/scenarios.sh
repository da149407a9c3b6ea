# shellcheck shell=bash disable=SC2154 # ./test sources this file, and has set the variables
# Which parts run on lab hosts, in which order, and what runs side by side. A part is a class of tests/EndToEnd.Tests,
# one of its methods, or a function below.

e2e=artifacts/bin/EndToEnd.Tests/debug/ClusterPanel.EndToEnd.Tests
# A real cluster, and a simulated creation with three masters.
daily=(RealCluster CreateCluster)
# No part of the rotation starts after this minute of the run, so that the longest still ends within 45 minutes on two slow cores.
last_start=34

part_container() { one container tests/container/run; }
part_dockerfile() { one Dockerfile tests/container/dockerfile; }
part_contract() { CONTRACT_DIR=$lab/contract one contract lab/contract/run "$CLUSTERPANEL_SIMULATOR_PACKAGE"; }
part_real-contract() { # The same tests with a real package ensure that the simulator behaves like Kubernetes.
  has_real || { skipped "contract with a real package: install micromamba"; return; }
  one "contract with a real package" lab/contract/run "${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.20)}"
}
part_cgroup2() { one "lab under cgroup v2" lab/guest-cgroup2-check; }
part_installed() {
  one "fresh clone" tests/start/run "$saved"
  one "choice of the SDK" tests/start/sdk
  for architecture in "${architectures[@]}"; do one "package for $architecture" tests/package/contents "$architecture"; done
  for suite in "${suites[@]}"; do
    [ -s "$saved/master.key" ] || { skipped "package on $suite: needs the data of the fresh clone, which has failed"; continue; }
    CLUSTERPANEL_LAB_SUITE=$suite logged "image $suite" lab/hosts image
    ! grep -q 'Failed getting release file' "$log" || { skipped "package on $suite: the Debian mirror lacks this release"; continue; }
    one "package on $suite" tests/package/run "$suite" "$CLUSTERPANEL_SIMULATOR_PACKAGE" "$saved"
  done
}
part_one-file() {
  if need_packages yes qemu-user &> /dev/null; then one "programs for arm64" tests/package/arm64; else skipped "arm64: needs qemu-user"; fi
  one "one file" tests/package/one-file "$CLUSTERPANEL_SIMULATOR_PACKAGE"
  if use_micromamba; then one "old libc" tests/package/old-libc; else skipped "old libc: install micromamba"; fi
}
from_earlier() { # NAME SCRIPT PACKAGE
  logged "earlier packages" tests/package/build-earlier
  case $code in
    0) one "$1" "$2" "$(tail -n 1 "$log")" "$3" ;;
    3) skipped "$1: needs the history of the repository: git fetch --unshallow" ;;
    *) failed "earlier packages ($log)"; excerpt ;;
  esac
}
part_compose() { from_earlier compose tests/container/compose "$CLUSTERPANEL_SIMULATOR_PACKAGE"; }
part_upgrade() {
  has_real || { skipped "upgrade by apt: install micromamba"; return; }
  from_earlier "upgrade by apt" tests/package/upgrade "${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.34)}"
}
sources_of() {
  case $1 in
    container) echo tests/container build/container-image docker-compose.yml ;;
    contract) echo lab/contract lab/simulator ;;
    installed | one-file) echo tests/package tests/start build package start ;;
    *) echo "tests/EndToEnd.Tests/*/$1Tests.cs" ;;
  esac
}

not_slow=(-trait- Slow=yes)
[ "$full" = no ] || not_slow=()
list() { # classes|methods FILTER…: these two classes need an installed panel, and the internet
  ! wanted e2e || $e2e -list "$1" -noLogo -noColor -class- '*.InstalledPanelTests' -class- '*.UpstreamTests' "${not_slow[@]}" "${@:2}" |
    sed -n 's/^ClusterPanel.*\.\([A-Za-z0-9]*\)Tests\(\.[A-Za-z0-9_]*\)\{0,1\}$/\1\2/p'
}
scripted() {
  ! wanted package || printf '%s\n' installed one-file
  ! wanted container || echo container
  ! wanted contract || echo contract
  [ "$full" = no ] || ! wanted package || echo upgrade
  [ "$full" = no ] || ! wanted container || printf '%s\n' compose dockerfile
}
of_shard() { sed -n "${shard%/*}~${shard#*/}p"; }
in_turn() { # Sorts its input: first the parts whose files have changed on the last day with commits, and each commit in another order.
  local commit base
  commit=$(git rev-parse HEAD 2> /dev/null) && base=$(git rev-list -1 --before="$(($(git log -1 --format=%ct) - 86400))" HEAD) || :
  while read -r part; do
    read -ra sources <<< "$(sources_of "$part")"
    git diff --quiet "${base:-HEAD}" -- "${sources[@]}" 2> /dev/null && unchanged=1 || unchanged=0
    echo "$unchanged$(echo "$commit $part" | sha256sum | cut -c 1-16) $part"
  done | sort | cut -d ' ' -f 2
}

lane() ( # NUMBER PART…: runs each part that no other lane has taken, on hosts of its own
  [ "$1" = 1 ] || export CLUSTERPANEL_LAB_{IMAGE="${CLUSTERPANEL_LAB_IMAGE:-$lab/image}",NET="10.203.$1",DIR="$lab/lane-$1"}
  for part in "${@:2}"; do
    mkdir "$saved/taken-$part" 2> /dev/null || continue
    if [ -n "${rotates:-}" ] && ! [[ " ${daily[*]} " =~ \ $part\  ]]; then
      [ -n "$rotation" ] || [ $SECONDS -lt $((last_start * 60)) ] || { skipped "$part: not its turn in this run"; continue; }
      echo "$part" >> "$saved/turns"
    fi
    if [ -s "output/passed/$part" ]; then cat "output/passed/$part" >> "$saved/counts"; continue; fi
    counts=$saved/counts-$part
    case $part in
      [a-z]*) "part_$part" ;;
      *.*) xunit "EndToEnd.Tests-$part" "$e2e" -method "*.${part/./Tests.}" ;;
      *) xunit "EndToEnd.Tests-${part}Tests" "$e2e" -class "*.${part}Tests" "${not_slow[@]}" ;;
    esac
    cat "$counts" >> "$saved/counts"
    # One that has skipped something runs again, and says why.
    grep -qv ' 0 0$' "$counts" || cp "$counts" "output/passed/$part"
  done
)

scenarios() {
  if [ "$full" = no ] && wanted e2e; then
    for _ in $($e2e -list methods -noLogo -noColor -trait Slow=yes -class- '*.UpstreamTests'); do
      skipped "too slow for every day: run it with ./test --full"
    done
  fi
  if [ -n "$no_lab" ]; then # Most classes skip themselves, so only the longest gets a process of its own.
    wanted e2e || return 0
    beside xunit EndToEnd.Tests-OpenPageTests "$e2e" -class '*.OpenPageTests'
    xunit EndToEnd.Tests "$e2e" -class- '*.OpenPageTests' "${not_slow[@]}"
  elif [ "$full" = no ]; then
    [ -n "$only" ] || rotates=yes
    mapfile -t parts < <({ scripted; list classes; } | in_turn)
    if [ -n "$rotation" ]; then
      for part in ${rotation//,/ }; do [[ " ${parts[*]} " =~ \ $part\  ]] || refuse "--rotation: \"$part\" is not among: ${parts[*]}"; done
      IFS=, read -ra parts <<< "$rotation"
    fi
    ! wanted e2e || parts=("${daily[@]}" "${parts[@]}")
    beside lane 1 "${parts[@]}"; beside lane 2 "${parts[@]}"
  else # Many slow scenarios have a real Kubernetes, so only those that mostly wait run side by side.
    mapfile -t parts < <({ scripted; list methods -trait- Load=Waiting; } | of_shard)
    beside lane 1 "${parts[@]}"; await
    mapfile -t parts < <(list methods -trait Load=Waiting | of_shard)
    beside lane 1 "${parts[@]}"; beside lane 2 "${parts[@]}"
  fi
  await
}
