## Takes the host's lock, and fails if the host belongs to a cluster.
. lock-host.sh
## Only deployments change nodes. A deployment has a lease for the whole cluster.
if [ -s /var/lib/clusterpanel/lease ]; then
  echo "this host belongs to a cluster" >&2
  exit 1
fi
