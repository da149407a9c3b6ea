. lock-host.sh
## Only deployments change nodes. A deployment has a lease for the whole cluster.
if [ -s /var/lib/clusterpanel/lease ]; then
  echo "this host belongs to a cluster" >&2
  exit 1
fi
