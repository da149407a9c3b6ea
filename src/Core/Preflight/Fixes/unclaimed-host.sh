set -eu
umask 022
. environment.sh
mkdir -p /var/lib/clusterpanel/fixes
exec 9>>/var/lib/clusterpanel/lock
if ! flock -w 20 9; then
  echo "another command of the panel still runs on this host" >&2
  exit 1
fi
## Only deployments change nodes. They have a lease for the whole cluster.
if [ -s /var/lib/clusterpanel/lease ]; then
  echo "this host belongs to a cluster" >&2
  exit 1
fi
