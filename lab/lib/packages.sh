# shellcheck shell=bash
# Installs Debian packages on running hosts. Hosts have no route to a mirror, so this machine downloads the packages.

install_packages() { # HOST [--from RELEASE] PACKAGE…: with all that they need
  local host=$1 release mirror work apt
  shift
  powered "$host" || die "$host does not run"
  release=$(sed -n 's/^VERSION_CODENAME=//p' "$(cat "$HOSTS/$host/image")/usr/lib/os-release")
  if [ "${1:-}" = --from ]; then release=${2:?--from takes a release}; shift 2; fi
  [ $# -gt 0 ] || die "install NAME [--from RELEASE] PACKAGE…"
  mirror=$(debian_mirror)
  work=$(mktemp -d "$LAB_DIR/packages.XXXXXX")
  # shellcheck disable=SC2064  # the path is known now
  trap "rm -rf '$work'" EXIT
  mkdir -p "$work"/{lists,cache/archives}/partial
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $release main" > "$work/sources.list"
  "$SELF" exec "$host" cat /var/lib/dpkg/status > "$work/status"
  apt=(apt-get -q -y -o APT::Sandbox::User=root -o Acquire::Languages=none -o Debug::NoLocking=1
    -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=-
    -o Dir::State::Status="$work/status" -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache")
  "${apt[@]}" update >&2
  "${apt[@]}" --no-install-recommends --download-only install "$@" >&2
  # shellcheck disable=SC2016  # the host's variables
  (cd "$work/cache/archives" && tar -cf - -- *.deb) |
    "$SELF" exec "$host" sh -ec 'd=$(mktemp -d); tar -C "$d" -xf -; export DEBIAN_FRONTEND=noninteractive
      dpkg --unpack --auto-deconfigure --force-depends "$d"/*.deb; dpkg --configure -a; rm -r "$d"'
}
