set -eu
umask 022
. environment.sh
@WITHOUT_PROXY@
[ -d /var/lib/clusterpanel ] || mkdir -p /var/lib/clusterpanel
