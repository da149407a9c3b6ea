# shellcheck shell=bash
# How ./start gets the programs for hosts. It serves without them too, so no failure here ends it.
. build/apt.sh
. build/programs.sh

own_machine=$(uname -m)
programs_log=artifacts/programs.log
# Marks a slow failure, which later starts do not repeat until the sources change.
failure_mark=artifacts/programs.failed
slow_seconds=10

# The names ("balancer", "tools") whose result is missing or older than its sources.
outdated=()
# Why ./start does not build them: "no apt", "no consent", "no packages", "no mirror", "failed", "failed before", or empty.
obstacle=
# The process IDs of the running builds.
builds=()

find_outdated_programs() {
  local name
  outdated=()
  for name in balancer tools; do
    if is_supported_server; then
      is_built "$name" "$own_machine" || outdated+=("$name")
    else
      is_built "$name" "${both_machines[@]}" || outdated+=("$name")
    fi
  done
}

is_supported_server() { architecture_of "$own_machine" &> /dev/null; }
other_machine() { if [ "$own_machine" = x86_64 ]; then echo aarch64; else echo x86_64; fi; }

# keeps_both_machines NAME: whoever has built for the other architecture has such hosts, and must not lose their programs to an update.
keeps_both_machines() {
  [ -e "$(program_file "$1" "$(other_machine)")" ] && command -v "$(other_machine)-linux-gnu-gcc" > /dev/null
}

has_failed_before() {
  local name
  for name in "${outdated[@]}"; do
    is_newer_than_sources "$name" "$failure_mark" || return 1
  done
}

# note_failure OBSTACLE BEGAN: BEGAN is the value of SECONDS before the attempt
note_failure() {
  obstacle=$1
  [ $((SECONDS - $2)) -lt "$slow_seconds" ] || touch "$failure_mark"
}

# confirm_optional_packages: asks like need_packages, but a start that nobody attends must not wait for an answer forever.
confirm_optional_packages() (
  seconds=120
  [ -t 0 ] || seconds=1
  # Reading from the terminal would suspend a start in the background.
  trap '' TTIN
  printf 'Install them now? [Y/n] '
  read -r -t "$seconds" answer 2> /dev/null || { echo n; exit 1; }
  [ -t 0 ] || echo "$answer"
  is_yes "$answer"
)

# offer_packages REQUIRED…: installs what the builds lack. The one question also covers the REQUIRED packages, and a yes sets "ask" to yes.
offer_packages() {
  local name wanted missing began
  find_outdated_programs
  [ ${#outdated[@]} -gt 0 ] || return 0
  mkdir -p artifacts
  if ! has_apt || ! is_supported_server; then
    obstacle="no apt"
    return
  fi
  if has_failed_before; then
    obstacle="failed before"
    return
  fi

  mapfile -t wanted < <(for name in "${outdated[@]}"; do packages_to_build "$name" "$own_machine"; done)
  [ -n "$(missing_packages "${wanted[@]}")" ] || return 0
  mapfile -t missing < <(missing_packages "$@" "${wanted[@]}" | sort -u)
  echo "Missing packages: ${missing[*]}"
  if [ "$ask" = ask ] && ! confirm_optional_packages; then
    obstacle="no consent"
    return
  fi
  ask=yes
  began=$SECONDS
  APT_CONFIG=${APT_CONFIG:-$PWD/build/impatient-apt.conf} install_packages "${missing[@]}" || note_failure "no packages" "$began"
}

# A mirror that accepts connections and never responds would keep the builds waiting for minutes. apt's helper knows apt's proxy.
mirror_responds() {
  local mirror folder status=0
  mirror=$(debian_mirror 2> /dev/null) || return 1
  folder=$(mktemp -d)
  PATH=$PATH:/usr/lib/apt timeout 15 apt-helper -o Acquire::Retries=0 -o APT::Sandbox::User=root \
    download-file "${mirror%/}/dists/bookworm/InRelease" "$folder/InRelease" < /dev/null &> "$programs_log" || status=$?
  rm -rf "$folder"
  return $status
}

# build_programs [VARIABLE=VALUE…]: runs the builds side by side, and says what the panel will lack.
build_programs() {
  local name options build began=$SECONDS
  [ ${#outdated[@]} -gt 0 ] || return 0
  [ -n "$obstacle" ] || mirror_responds || note_failure "no mirror" "$began"
  if [ -z "$obstacle" ]; then
    echo "Building the programs for hosts…"
    : > "$programs_log"
    for name in "${outdated[@]}"; do
      options=(--native)
      if keeps_both_machines "$name"; then options=(); fi
      # In a process group of its own, so that stop_builds also reaches the compilers.
      setsid env "APT_CONFIG=${APT_CONFIG:-$PWD/build/impatient-apt.conf}" "$@" "build/$name" "${options[@]}" \
        < /dev/null &>> "$programs_log" &
      builds+=($!)
    done
    for build in "${builds[@]}"; do wait "$build" || :; done
    builds=()
    find_outdated_programs
    [ ${#outdated[@]} = 0 ] || note_failure failed "$began"
  fi
  if [ -n "$obstacle" ]; then report_obstacle; else report_other_machine; fi
}

stop_builds() {
  local build
  for build in "${builds[@]}"; do kill -- "-$build" 2> /dev/null || :; done
  for build in "${builds[@]}"; do wait "$build" 2> /dev/null || :; done
}

# features_of NAME…: prints the subject and the verb of a sentence about what these results provide
features_of() {
  case $* in
    balancer) echo "The load balancer's faster program is" ;;
    tools) echo "Floating IPs and the tools for minimal hosts are" ;;
    *) echo "Floating IPs, the tools for minimal hosts and the load balancer's faster program are" ;;
  esac
}

# command_for OPTION NAME…: prints the command line that builds these results. OPTION can be empty.
command_for() {
  local name line=
  for name in "${@:2}"; do line+="${line:+ && }build/$name${1:+ $1}"; done
  echo "$line"
}

report_obstacle() {
  local name loss remedy option=--native absent=()
  for name in "${outdated[@]}"; do
    [ -d "artifacts/$name" ] || absent+=("$name")
    if keeps_both_machines "$name"; then option=; fi
  done
  if [ ${#absent[@]} -gt 0 ]; then
    loss="$(features_of "${absent[@]}") unavailable"
  else
    loss="$(features_of "${outdated[@]}") out of date"
  fi
  remedy="run \"$(command_for "$option" "${outdated[@]}")\", and start again"
  case $obstacle in
    "no apt")
      remedy="copy artifacts/balancer and artifacts/tools from a clone on such a server, and start again"
      echo "$loss, because the build needs apt on amd64 or arm64: $remedy." ;;
    "no consent") echo "$loss, because the build lacks packages: start again with --yes to install them." ;;
    "no packages") echo "$loss, because apt could not install the build's packages: $remedy." ;;
    "no mirror") echo "$loss, because no Debian mirror responds: fix apt's sources or set CLUSTERPANEL_LAB_MIRROR, $remedy." ;;
    failed) echo "$loss, because the build failed (see $programs_log): $remedy." ;;
    "failed before") echo "$loss, because the build failed at an earlier start: $remedy." ;;
  esac
}

# Only the start that has built the programs says this. Later, the panel says it when it meets such a host.
report_other_machine() {
  local name hosts remedy absent=()
  for name in balancer tools; do
    [ -e "$(program_file "$name" "$(other_machine)")" ] || absent+=("$name")
  done
  [ ${#absent[@]} -gt 0 ] || return 0
  hosts="$(architecture_of "$(other_machine)") hosts"
  remedy="run \"$(command_for '' "${absent[@]}")\", and start again"
  echo "$(features_of "${absent[@]}") ready, but not for $hosts: if you have some, $remedy."
}
