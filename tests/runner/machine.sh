# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# Prepares this machine for a run, and cleans up after it.

lab=${CLUSTERPANEL_LAB_DIR:-/var/tmp/clusterpanel-test-lab}
no_lab="needs root, for lab hosts: run sudo ./test" # why there are no lab hosts, or empty
run_folder=''                                       # what the jobs of a run share, until it ends
memory_folder=''                                    # for the temporary files of tests
background_jobs=()

install_programs() {
  local ask=ask
  if [ "$EUID" = 0 ] && [ "$mode" != quick ]; then
    ask=yes no_lab="needs packages that apt could not install"
    if need_packages yes busybox chromium curl debootstrap fish fonts-dejavu-core iproute2 iptables jq nftables openssh-client \
      openssh-server openssl pgbouncer postgresql procps pyflakes3 python3-aiosmtpd shellcheck sudo tcsh util-linux zsh; then
      no_lab=$(CLUSTERPANEL_LAB_DIR=$lab lab/hosts obstacle)
    fi
  fi
  if [ -n "$no_lab" ] && { [ "${CLUSTERPANEL_TEST_LAB:-}" = required ] || [ "$mode" = release ]; }; then
    refuse "The lab is required, but it $no_lab"
  fi
  need_sdk $ask
  use_micromamba || [ "$mode" != release ] || refuse "--release needs a real Kubernetes: install micromamba."
}

prepare_folders() {
  export CLUSTERPANEL_LAB_DIR=$lab CLUSTERPANEL_TEST_NO_LAB=$no_lab CLUSTERPANEL_OUTPUT=$PWD/output CLUSTERPANEL_TEST_UPSTREAM=$upstream
  export CLUSTERPANEL_TEST_FULL=no
  if [[ $mode =~ release|full ]]; then CLUSTERPANEL_TEST_FULL=yes; fi
  # Dozens of compilers and panels run for a few minutes each. Profiling their code and protecting it from writes do not pay.
  export DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 CLUSTERPANEL_TEST_RELATED_KEYS=yes
  { [ "$resume" = yes ] || rm -rf output; } 2> /dev/null && mkdir -p output/passed ||
    refuse "Cannot replace output/. After a run as root: sudo rm -rf output artifacts"
  run_folder=$(mktemp -d) memory_folder=$(mktemp -d)
  touch "$run_folder"/{counts,turns,seconds,skipped,failed}
  trap clean_up EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  # Panels wait for the disk at every change of their database. In memory, each behaves as if it had its own disk.
  mount -t tmpfs -o mode=1777 tmpfs "$memory_folder" 2> /dev/null || chmod 1777 "$memory_folder"
}

prepare_machine_for_hosts() {
  # With autogroups, all programs of this session have the CPU weight of one process together, and each lab has that of eight. Panels would
  # stall beside busy labs. -8 is a weight of six.
  if read -r _ _ old_nice 2> /dev/null < /proc/self/autogroup; then
    echo -8 2> /dev/null > /proc/self/autogroup || old_nice=''
  fi

  # kubelet and preflight want 15 % of a disk free, and the hosts take up to 25 GB. On a large disk that is too full for that, they get a
  # disk of their own, which takes only the space that they use.
  if df -BG --output=size,avail "$lab" | awk 'END { exit $2 - 25 >= $1 * 0.15 }'; then
    echo "The disk of $lab is too full for Kubernetes, so the lab gets its own."
    truncate -s 100G "$lab.disk" && mkfs.ext4 -q -O ^has_journal "$lab.disk" && mount -o loop,discard "$lab.disk" "$lab" && own_disk=yes
    rm -f "$lab.disk"
  fi
}

clean_up() {
  local job folder
  for job in $(jobs -p); do kill -- "-$job" 2> /dev/null || :; done
  umount -l "$memory_folder" 2> /dev/null || :
  rm -rf "$run_folder" "$memory_folder" || :
  [ -n "$no_lab" ] || for folder in "$lab"/{contract,lane-2,}; do
    [ ! -d "$folder/guests" ] || CLUSTERPANEL_LAB_DIR=$folder lab/guest purge &> /dev/null || :
    [ ! -d "$folder" ] || CLUSTERPANEL_LAB_DIR=$folder lab/hosts purge &> /dev/null || :
  done
  [ -z "${own_disk:-}" ] || umount -l "$lab" || :
  [ -z "${old_nice:-}" ] || echo "$old_nice" > /proc/self/autogroup || :
}

in_background() { # COMMAND…: it gets its own process group, so that clean_up ends all its programs
  set -m
  "$@" < /dev/null &
  set +m
  background_jobs+=("$!")
}

wait_for_background() {
  local job
  for job in "${background_jobs[@]}"; do wait "$job" || count_failed "a part in the background exited with $?"; done
  background_jobs=()
}
