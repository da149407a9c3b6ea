# shellcheck shell=bash
# Packages of Debian for any architecture, whatever the distribution of this machine is. Sourced by container-image and balancer.
# Needs debian-archive-keyring, and build/apt.sh, which finds the mirror.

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
