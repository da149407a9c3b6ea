# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# The parts that run on lab hosts. A part is one of these:
#   container                                 a function part_… below
#   RealCluster                               a class of tests/EndToEnd.Tests
#   CrashMatrix.Create_…                      one of its methods
#   CrashMatrix.Create_…+KillPanel-During     one case of a crash matrix

e2e=artifacts/bin/EndToEnd.Tests/debug/ClusterPanel.EndToEnd.Tests

# RealClusterTests would make these packages while all else waits. It still does if this fails, and says why.
make_lab_image_and_packages() {
  run_as_test "lab image" nice lab/hosts image
  is_selected e2e && use_micromamba && [ -z "${CLUSTERPANEL_KUBE_PACKAGE:-}" ] || return 0
  for version in 1.33 1.34; do run_logged "Kubernetes $version" nice lab/real/make-package $version; done
}

prepare_scenarios() {
  export CLUSTERPANEL_SIMULATOR_PACKAGE=''
  if needs_hosts; then CLUSTERPANEL_SIMULATOR_PACKAGE=$(lab/simulator/make-package "$lab/"); fi
  if is_selected_with_lab 'container|package'; then
    # The scenarios start dozens of panels, and the packaged one is compiled ahead of time.
    mkdir "$run_folder/panel"
    tar -C "$run_folder/panel" --strip-components=1 -xzf "artifacts/packages/clusterpanel-$(build/version)-linux-amd64.tar.gz"
    export CLUSTERPANEL_TEST_PROGRAM=$run_folder/panel/ClusterPanel.Web
  fi
}

run_part() {
  local method=${1%+*} fault when
  case $1 in
    [a-z]*) "part_$1" ;;
    *+*)
      IFS=- read -r fault when <<< "${1#*+}"
      run_xunit "EndToEnd.Tests-$1" $e2e -preEnumerateTheories \
        -displayName "*.${method/./Tests.}(fault: \"$fault\"${when:+, when: \"$when\"})" ;;
    *.*) run_xunit "EndToEnd.Tests-$1" $e2e -method "*.${1/./Tests.}" ;;
    *) run_xunit "EndToEnd.Tests-$1Tests" $e2e -class "*.$1Tests" -trait- Slow=yes ;;
  esac
}

list_e2e() { # classes|methods|tests FILTER…: the two omitted classes need an installed panel, and the internet
  is_selected e2e || return 0
  $e2e -list "$1" -preEnumerateTheories -noLogo -noColor -class- '*.InstalledPanelTests' -class- '*.UpstreamTests' "${@:2}" |
    sed -E 's/\(fault: "([A-Za-z]+)"(, when: "([A-Za-z]+)")?\)$/+\1-\3/; s/-$//; s/\(.*//' |
    sed -n 's/^ClusterPanel.*\.\([A-Za-z0-9]*\)Tests\(\.[A-Za-z0-9_+-]*\)\{0,1\}$/\1\2/p' | uniq
}

list_scripts() {
  if is_selected package; then printf '%s\n' installed one-file; fi
  if is_selected container; then echo container; fi
  if is_selected contract; then echo contract; fi
  [ "$mode" = full ] || return 0
  if is_selected package; then printf '%s\n' upgrade upgrade-hardened purge first-backups; fi
  if is_selected container; then printf '%s\n' compose dockerfile; fi
}

sources_of() { # PART
  case $1 in
    container) echo tests/container build/container-image docker-compose.yml ;;
    contract) echo lab/contract lab/simulator ;;
    installed | one-file) echo tests/package tests/start build package start ;;
    *) echo "tests/EndToEnd.Tests/*/$1Tests.cs" ;;
  esac
}

has_real_package() { use_micromamba || [ -n "${CLUSTERPANEL_KUBE_PACKAGE:-}" ]; }

part_container() { run_as_test container tests/container/run; }
part_dockerfile() { run_as_test Dockerfile tests/container/dockerfile; }
part_contract() { CONTRACT_DIR=$lab/contract run_as_test contract lab/contract/run "$CLUSTERPANEL_SIMULATOR_PACKAGE"; }
part_cgroup2() { run_as_test "lab under cgroup v2" lab/guest-cgroup2-check; }
part_compose() { run_with_earlier_packages bf1fa274 compose tests/container/compose "$CLUSTERPANEL_SIMULATOR_PACKAGE"; }

part_real-contract() { # The same tests with a real package ensure that the simulator behaves like Kubernetes.
  has_real_package || { count_skipped "contract with a real package: install micromamba"; return; }
  run_as_test "contract with a real package" lab/contract/run "${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.20)}"
}

part_installed() {
  local architectures=(amd64) suites=(bookworm) architecture suite
  if [ "$mode" = full ]; then architectures+=(arm64) suites+=(bullseye trixie); fi
  run_as_test "fresh clone" tests/start/run "$run_folder"
  run_as_test "choice of the SDK" tests/start/sdk
  run_as_test "programs of the start" tests/start/programs
  for architecture in "${architectures[@]}"; do run_as_test "package for $architecture" tests/package/contents "$architecture"; done
  for suite in "${suites[@]}"; do
    if [ ! -s "$run_folder/master.key" ]; then
      count_skipped "package on $suite: needs the data of the fresh clone, which has failed"
      continue
    fi
    CLUSTERPANEL_LAB_SUITE=$suite run_logged "image $suite" lab/hosts image
    if grep -q 'Failed getting release file' "$last_log"; then
      count_skipped "package on $suite: the Debian mirror lacks this release"
      continue
    fi
    run_as_test "package on $suite" tests/package/run "$suite" "$CLUSTERPANEL_SIMULATOR_PACKAGE" "$run_folder"
  done
}

part_one-file() {
  if need_packages yes qemu-user &> /dev/null; then
    run_as_test "programs for arm64" tests/package/arm64
  else
    count_skipped "arm64: needs qemu-user"
  fi
  run_as_test "one file" tests/package/one-file "$CLUSTERPANEL_SIMULATOR_PACKAGE"
  if use_micromamba; then run_as_test "old libc" tests/package/old-libc; else count_skipped "old libc: install micromamba"; fi
}

part_upgrade() {
  has_real_package || { count_skipped "upgrade by apt: install micromamba"; return; }
  local release package=${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.34)}
  # The last commit that people installed before 1.0, and 1.0.0.
  for release in bf1fa274 bfddf8b6; do run_with_earlier_packages $release "apt from $release" tests/package/upgrade "$package"; done
}

part_upgrade-hardened() { # 1.1.0 brought the hardening, the floating IPs and the owner's images.
  use_micromamba || { count_skipped "upgrade of a hardened cluster by apt: install micromamba"; return; }
  run_with_earlier_packages 0c102f6c "apt from 0c102f6c" tests/package/upgrade-hardened "$(lab/real/make-package 1.34)"
}

part_first-backups() {
  has_real_package || { count_skipped "first backups of the one file: install micromamba"; return; }
  run_as_test "first backups of the one file" tests/package/first-backups "${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.34)}"
}

part_purge() { # 1.2.0 is the last release that made no backups by default.
  has_real_package || { count_skipped "purge after an upgrade by apt: install micromamba"; return; }
  local package=${CLUSTERPANEL_KUBE_PACKAGE:-$(lab/real/make-package 1.34)}
  run_with_earlier_packages 89fca87c "purge after apt from 89fca87c" tests/package/purge "$package"
}

run_with_earlier_packages() { # COMMIT NAME SCRIPT PACKAGE
  run_logged "packages of $1" tests/package/build-earlier "$1"
  case $last_exit_code in
    0) run_as_test "$2" "$3" "$(tail -n 1 "$last_log")" "$4" ;;
    3) count_skipped "$2: needs the history of the repository: git fetch --unshallow" ;;
    *) count_failed "earlier packages ($last_log)"; print_failures ;;
  esac
}
