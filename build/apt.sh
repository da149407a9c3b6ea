#!/bin/bash
# Installs the packages that a script needs, and finds their mirror. Sourced by start, package, test and the lab.

# missing_packages NAME…: prints the packages that are not installed
missing_packages() {
  local p
  for p in "$@"; do
    dpkg-query -W -f '${db:Status-Status}\n' "$p" 2>/dev/null | grep -qx installed || echo "$p"
  done
}

has_apt() { command -v dpkg-query > /dev/null && command -v apt-get > /dev/null; }

# is_yes ANSWER: to a question whose default is yes
is_yes() { [[ $1 =~ ^(y|Y|yes)?$ ]]; }

# install_packages NAME…
install_packages() {
  local as_root=(env DEBIAN_FRONTEND=noninteractive)
  [ "$(id -u)" = 0 ] || as_root=(sudo "${as_root[@]}")
  # sudo would drop this variable.
  [ -z "${APT_CONFIG:-}" ] || as_root+=("APT_CONFIG=$APT_CONFIG")
  "${as_root[@]}" apt-get -q update
  "${as_root[@]}" apt-get -q install -y --no-install-recommends "$@"
}

# need_packages yes|ask NAME…: installs missing packages; with "ask", only after a confirmation
need_packages() {
  local how=$1 missing answer
  shift
  command -v dpkg-query >/dev/null || { echo "This system has no apt. Install these packages manually: $*" >&2; return 1; }
  mapfile -t missing < <(missing_packages "$@")
  [ ${#missing[@]} -gt 0 ] || return 0
  echo "Missing packages: ${missing[*]}"
  if [ "$how" = ask ]; then
    read -r -p "Install them now? [Y/n] " answer || answer=n
    is_yes "$answer" || { echo "The script cannot continue without these packages." >&2; return 1; }
  fi
  install_packages "${missing[@]}"
}

# debian_mirror: the Debian mirror that apt on this machine uses, not one with security updates only. Otherwise debootstrap's default.
debian_mirror() {
  local mirror=${CLUSTERPANEL_LAB_MIRROR:-}
  [ -n "$mirror" ] || mirror=$(cat /etc/apt/sources.list.d/*.sources 2> /dev/null | grep -v '^#' | awk '
    BEGIN { RS = "" }
    /Components:[^\n]*main/ && !/Suites:[^\n]*-security/ {
      n = split($0, line, "\n")
      for (i = 1; i <= n; i++) if (line[i] ~ /^URIs:/) { split(line[i], uri, " "); print uri[2]; exit }
    }')
  [ -n "$mirror" ] || mirror=$(cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2> /dev/null | awk '
    /^deb / && !/security/ { for (i = 2; i <= NF; i++) if ($i ~ /^[a-z+]+:/) { print $i; exit } }')
  # Debian's cloud images name a file that lists mirrors.
  case $mirror in mirror+file:*) mirror=$(awk '/^[a-z]+:/ { print $1; exit }' "${mirror#mirror+file:}" 2> /dev/null) || : ;; esac
  case $mirror in "" | *ubuntu*) mirror=$(sed -n 's/^DEF_MIRROR="\(.*\)"$/\1/p' /usr/sbin/debootstrap 2> /dev/null) || : ;; esac
  [ -n "$mirror" ] || { echo "apt's sources have no Debian mirror. Install debootstrap, or set CLUSTERPANEL_LAB_MIRROR." >&2; return 1; }
  echo "$mirror"
}

# Succeeds if micromamba is installed. Its installer puts it into the user's home, which sudo removes from PATH.
use_micromamba() {
  local own
  ! command -v micromamba > /dev/null || return 0
  own=$(getent passwd "${SUDO_UID:-$UID}" | cut -d : -f 6)/.local/bin
  [ -x "$own/micromamba" ] && PATH=$PATH:$own
}

# Succeeds if PATH has an SDK that satisfies global.json. Puts it first, because an older one may precede that of the distribution.
use_sdk() {
  local program
  while read -r program; do
    if "$program" --version </dev/null >/dev/null 2>&1; then
      [ "$program" = "$(command -v dotnet)" ] || PATH=${program%/*}:$PATH
      return 0
    fi
  done < <(type -ap dotnet)
  return 1
}

sdk_package=dotnet-sdk-11.0
apt_offers_sdk() { apt-cache show $sdk_package > /dev/null 2>&1; }

# need_sdk yes|ask: an SDK that satisfies global.json. Installs one where the distribution has it; otherwise says where it comes from.
need_sdk() {
  local version output sdks reason
  ! use_sdk || return 0
  if apt_offers_sdk; then
    need_packages "$1" $sdk_package
    ! use_sdk || return 0
  fi
  version=$(sed -n 's/.*"version": "\([^"]*\)".*/\1/p' global.json)
  output=$(dotnet --version 2>&1) || :
  sdks=$(dotnet --list-sdks 2>/dev/null | cut -d ' ' -f 1 | paste -s -d ' ') || :
  if [ -z "$sdks" ]; then
    reason="The .NET SDK is not installed."
  elif grep -q 'SDK.* was not found' <<< "$output"; then
    reason="The installed .NET SDK ($sdks) is not suitable."
  else
    echo "The .NET SDK does not start. dotnet reports: $(head -n 1 <<< "$output")" >&2
    return 1
  fi
  echo "$reason Install $version or a later 11.0 version: https://learn.microsoft.com/dotnet/core/install/linux" >&2
  return 1
}
