# shellcheck shell=bash
# Paths of the lab, and small functions that every part uses. Sourced by lab/hosts and lab/guest.
# shellcheck disable=SC2034  # used by the files that source this one

. "${BASH_SOURCE[0]%/*}/../../build/apt.sh"

LAB_DIR=$(readlink -m "${CLUSTERPANEL_LAB_DIR:-/var/lib/clusterpanel-lab}")
SUITE=${CLUSTERPANEL_LAB_SUITE:-bookworm}
IMAGE=$LAB_DIR/image
[ "$SUITE" = bookworm ] || IMAGE=$IMAGE-$SUITE
IMAGE=$(readlink -m "${CLUSTERPANEL_LAB_IMAGE:-$IMAGE}")
HOSTS=$LAB_DIR/hosts
KEY=$LAB_DIR/id_ed25519
TOOLS=$LAB_DIR/tools
FAST=/dev/shm
# The lab's own name, on everything outside LAB_DIR: bridge, cables, network namespaces, cgroups. Two labs with different directories
# therefore do not share anything. It is short because an interface's name has at most 15 characters.
ID=$(printf %s "$LAB_DIR" | cksum)
ID=${ID%% *}
ID=lab${ID: -4}

die() { echo "${0##*/}: $*" >&2; exit 1; }
need_root() { [ "$EUID" = 0 ] || die "needs root"; }

not() { ! "$@"; }

# SECONDS COMMAND…: repeats the command, five times a second, until it succeeds
until_true() {
  local deadline=$((SECONDS + $1))
  shift
  until "$@"; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep .2
  done
}
# Maximum time from power-on until SSH responds: much longer under emulation, or if the machine is busy
PATIENCE=${CLUSTERPANEL_LAB_PATIENCE:-180}

# Cleanup must finish: a second Ctrl-C or a closed terminal must not leave half a lab behind.
no_interruption() { trap '' INT HUP PIPE; }

make_key() {
  [ -e "$KEY" ] && return
  mkdir -p "$LAB_DIR"
  ssh-keygen -q -t ed25519 -N '' -C clusterpanel-lab -f "$KEY"
}

SSH_OPTIONS=(-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=5)

# ADDRESS: succeeds if an SSH server sends its greeting (an open port is not enough: sshd may still be starting)
ssh_answers() {
  (
    exec 3<> "/dev/tcp/$1/22" || exit 1
    IFS= read -r -t 5 line <&3
    [[ $line == SSH-* ]]
  ) 2> /dev/null
}

# PROCESS-ID: its start time in clock ticks, which distinguishes it from a later process with the same ID
started_at() {
  local -a fields
  { read -ra fields < "/proc/$1/stat"; } 2> /dev/null && echo "${fields[21]}"
}

# Packages are downloaded with apt, by name, and unpacked under LAB_DIR: the lab installs nothing on the machine.
apt_download() { # DIRECTORY PACKAGE…: the packages themselves, into that directory
  local directory=$1
  shift
  mkdir -p "$directory"
  (
    cd "$directory" || exit
    # apt's sandbox user could not write here
    apt-get -q -o APT::Sandbox::User=root download "$@" ||
      { apt-get -q update && apt-get -q -o APT::Sandbox::User=root download "$@"; }
  ) >&2
}

# PACKAGE PROGRAM: the path of a program, downloaded if the machine does not have it
deb_tool() {
  local found package=$1 program=$2
  command -v "$program" && return
  found=$(find "$TOOLS/root" -type f -name "$program" -perm -u+x 2> /dev/null | head -1)
  if [ -z "$found" ]; then
    apt_download "$TOOLS/deb" "$package"
    dpkg -x "$TOOLS/deb/$package"_*.deb "$TOOLS/root"
    found=$(find "$TOOLS/root" -type f -name "$program" -perm -u+x | head -1)
  fi
  [ -n "$found" ] || die "cannot get $program from package $package"
  echo "$found"
}
