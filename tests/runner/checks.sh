# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# The build, the linters and the unit tests.

build_everything() {
  if is_selected_with_lab unit; then
    run_as_test prometheus tests/prometheus/unpack
  elif is_selected unit; then
    run_logged prometheus tests/prometheus/unpack
  fi
  if is_selected unit && use_micromamba; then run_logged minio tests/minio/unpack; fi
  # Without the load balancer's program, hosts would get the script that replaces it, and its unit tests are skipped.
  if needs_hosts || is_selected_with_lab 'unit|container'; then
    run_as_test "load balancer" build/balancer --yes
    run_as_test "tools for hosts" build/tools --yes
  fi
  run_as_test build dotnet build --nologo -v quiet -p:RestoreLockedMode=true
}

check_line_breaks() { dotnet tool restore && dotnet csharpier check "$@" --log-level Warning; } # PATH…
check_scripts() { # Of the files that it reads, with a zero after each name. Those of Core.Tests are its input.
  grep -zv 'tests/Core.Tests/' | xargs -0 -r awk 'FILENAME ~ /\.sh$/ || /^#!.*[\/ ](ba)?sh( |$)/ { print FILENAME } { nextfile }' |
    xargs -d '\n' -r shellcheck -x -S warning
}
check_all_scripts() { find . \( -name .git -o -name artifacts -o -name output \) -prune -o -type f -print0 | check_scripts; }
has_no_vulnerability() { ! grep -A 20 'has the following vulnerable packages' "$1" && grep -q 'has no vulnerable packages' "$1"; }
with_shellcheck() { # COMMAND…
  if command -v shellcheck > /dev/null; then run_as_test shellcheck "$@"; else count_skipped "shellcheck: it is not installed"; fi
}

lint() {
  run_as_test "line breaks" check_line_breaks .
  with_shellcheck check_all_scripts
  if command -v pyflakes3 > /dev/null; then
    run_as_test pyflakes pyflakes3 lab/requests tests
  else
    count_skipped "pyflakes: it is not installed"
  fi
  run_as_test "container images by digest" build/pin-images --check
  # CSharpier has checked the order of imports, and the build has run all analyzers, so nothing needs to be compiled again.
  run_as_test format dotnet format whitespace --folder --verify-no-changes --exclude artifacts output
  run_logged dependencies dotnet list package --vulnerable --include-transitive
  if [ "$last_exit_code" = 0 ]; then
    run_as_test vulnerabilities has_no_vulnerability "$last_log"
  else
    count_skipped "vulnerabilities: the registry does not respond"
  fi
}

lint_and_build_packages() { # In this order, because ./package changes the files of the restore.
  local architecture=(--arch amd64)
  if [ "$mode" = full ]; then architecture=(); fi
  renice -n 10 "$BASHPID" &> /dev/null || :
  # The build's servers would have normal priority.
  export MSBUILDDISABLENODEREUSE=1 UseSharedCompilation=false
  if is_selected format; then lint; fi
  if ! has_failures && is_selected_with_lab 'container|package'; then
    run_as_test "build packages" ./package --yes "${architecture[@]}"
  fi
}

run_unit_tests() { # PROJECT [FILTER…]: -longRunning names a test that hangs
  local temporary_folder=$memory_folder
  # A test of Core needs immutable files, which older kernels cannot have in memory.
  if [ "$1" = Core.Tests ]; then temporary_folder=${TMPDIR:-/tmp}; fi
  run_xunit "$1" timeout --foreground -s KILL 15m "artifacts/bin/$1/debug/ClusterPanel.$1" -longRunning 120 "${@:2}"
}

run_all_unit_tests() {
  is_selected unit || return 0
  in_order() { for project in "$@"; do run_unit_tests "$project.Tests"; done; }
  # As root, packages are built meanwhile, and the tests of SSH have short timeouts. Otherwise, a second project fills the cores.
  if [ "$EUID" = 0 ]; then
    in_order Builder Core Infrastructure Web
  else
    in_background in_order Core Builder
    in_order Web Infrastructure
  fi
}
