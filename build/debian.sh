# shellcheck shell=bash
# Packages of Debian for any architecture, whatever the distribution of this machine is. Sourced by the scripts beside it.
# Needs debian-archive-keyring, and build/apt.sh, which finds the mirror.

# The libraries that the panel's program loads, with all that they need.
# shellcheck disable=SC2034 # for container-image and one-file
panel_libraries=(libc6 libgcc-s1 libssl3 libstdc++6 libgssapi-krb5-2 libkrb5-3 libk5crypto3 libkrb5support0 libcom-err2 libkeyutils1)

# download_debian SUITE ARCH WORK COMMAND…: runs a command of apt-get that downloads packages, with their security updates, to
# WORK/packages. WORK is a new directory.
download_debian() {
  local suite=$1 architecture=$2 work=$3 mirror source kind=deb
  shift 3
  [ "$1" != source ] || kind=deb-src
  mkdir -p "$work"/{lists,packages}/partial "$work/cache"
  touch "$work/status"
  mirror=$(debian_mirror)
  # Mirrors have the security updates beside the releases.
  for source in "${mirror%/} $suite" "${mirror%/}-security $suite-security"; do
    echo "$kind [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $source main"
  done > "$work/sources.list"
  debian() {
    apt-get -qq -o APT::Architecture="$architecture" -o APT::Architectures="$architecture" -o APT::Sandbox::User=root \
      -o Acquire::Languages=none -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=- -o Debug::NoLocking=1 \
      -o Dir::State::Status="$work/status" -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" \
      -o Dir::Cache::Archives="$work/packages" -o Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false "$@"
  }
  debian update
  (cd "$work/packages" && debian "$@")
}

# extract_debian SUITE ARCH WORK ROOT NAME…: extracts these packages to ROOT, without those that they depend on.
extract_debian() {
  local package
  download_debian "$1" "$2" "$3" download "${@:5}"
  mkdir -p "$4"
  for package in "$3"/packages/*.deb; do dpkg-deb --extract "$package" "$4"; done
}

# download_debian_source SUITE WORK NAME: extracts the source of a package, with Debian's patches, to WORK/tree. Needs dpkg-dev.
download_debian_source() {
  download_debian "$1" "$(dpkg --print-architecture)" "$2" source --download-only "$3"
  dpkg-source -q --no-check --extract "$2"/packages/*.dsc "$2/tree"
}
