export DEBIAN_FRONTEND=noninteractive
manager=dpkg
can_remove() { dpkg -s "$1" | grep '^Status:' | grep -qv -e config-files -e not-installed && dpkg --dry-run --remove "$1"; }
. remove-added-packages.sh
