# shellcheck shell=bash
# The programs for hosts, which build/balancer and build/tools write to artifacts/balancer and artifacts/tools. Sourced by both, and by
# ./start. Below, NAME is "balancer" or "tools", and MACHINE is a processor as `uname -m` prints it.

# shellcheck disable=SC2034 # for the scripts that source this file
both_machines=(x86_64 aarch64)

# architecture_of MACHINE: prints Debian's name for the processor
architecture_of() {
  case $1 in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) echo "The programs for hosts exist only for amd64 and arm64, not for $1." >&2; return 1 ;;
  esac
}

# program_file NAME MACHINE: prints the path of a file that every result for this processor has
program_file() {
  case $1 in
    balancer) echo "artifacts/balancer/apilb-$2.gz" ;;
    tools) echo "artifacts/tools/tools-$2.gz" ;;
  esac
}

# is_newer_than_sources NAME FILE
is_newer_than_sources() {
  local sources=("build/$1" build/debian.sh build/programs.sh)
  case $1 in
    balancer) sources+=(src/Balancer Directory.* global.json) ;;
    tools) sources+=(build/keepalived.sh build/package/run-tool) ;;
  esac
  [ -e "$2" ] && [ -z "$(find "${sources[@]}" -newer "$2" -print -quit)" ]
}

# is_built NAME MACHINE…: succeeds if the result has all these processors, and is newer than its sources
is_built() {
  local machine
  for machine in "${@:2}"; do
    is_newer_than_sources "$1" "$(program_file "$1" "$machine")" || return 1
  done
}

# packages_to_build NAME MACHINE…: prints the apt packages that the build needs, one on each line
packages_to_build() {
  local machine
  printf '%s\n' debian-archive-keyring debootstrap gcc
  [ "$1" != tools ] || printf '%s\n' binutils dpkg-dev make pkgconf xz-utils
  for machine in "${@:2}"; do
    [ "$machine" = "$(uname -m)" ] || echo "gcc-${machine/_/-}-linux-gnu"
  done
}

# keep_result NAME FOLDER: replaces the earlier result. FOLDER can be on another file system, from which a move could stop halfway.
keep_result() {
  local result=artifacts/$1
  mkdir -p artifacts
  rm -rf "$result.new" "$result.old"
  mv -T "$2" "$result.new"
  [ ! -e "$result" ] || mv -T "$result" "$result.old"
  mv -T "$result.new" "$result"
  rm -rf "$result.old"
  du -h "$result"/*.gz
}
