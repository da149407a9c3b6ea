refuse() { echo "the host has changed since the comparison: see $2" >&2; exit 1; }
@FUNCTIONS@
umask 077
mkdir -p /var/lib/clusterpanel/registries /var/lib/clusterpanel/settings
# shellcheck disable=SC2034 # for the functions
writes=yes
configure
