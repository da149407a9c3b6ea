# shellcheck shell=bash
# Packages of Debian for any architecture, whatever the distribution of this machine is. Sourced by the scripts beside it.
# Needs debian-archive-keyring, and build/apt.sh, which finds the mirror.

# The libraries that the panel's program loads, with all that they need.
# shellcheck disable=SC2034 # for container-image and one-file
panel_libraries=(libc6 libgcc-s1 libssl3 libstdc++6 libgssapi-krb5-2 libkrb5-3 libk5crypto3 libkrb5support0 libcom-err2 libkeyutils1)

# extract_debian SUITE ARCH WORK ROOT NAME…: extracts packages with their security updates to ROOT. WORK is a new directory for its files.
extract_debian() {
  local suite=$1 architecture=$2 work=$3 root=$4 mirror source package
  shift 4
  mkdir -p "$work"/{lists,cache/archives}/partial "$work/packages" "$root"
  touch "$work/status"
  mirror=$(debian_mirror) || { echo "no Debian mirror in apt's sources; set CLUSTERPANEL_LAB_MIRROR" >&2; exit 1; }
  # Mirrors have the security updates beside the releases.
  for source in "${mirror%/} $suite" "${mirror%/}-security $suite-security"; do
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $source main"
  done > "$work/sources.list"
  debian() {
    apt-get -qq -o APT::Architecture="$architecture" -o APT::Architectures="$architecture" -o APT::Sandbox::User=root \
      -o Acquire::Languages=none -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=- \
      -o Dir::State::Status="$work/status" -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" "$@"
  }
  debian update
  (cd "$work/packages" && debian download "$@")
  for package in "$work"/packages/*.deb; do dpkg-deb --extract "$package" "$root"; done
}
