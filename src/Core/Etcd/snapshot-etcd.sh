## Saves a snapshot of etcd, and checks it. $limit is only for the call of "etcd" that saves it.
## Sets: $limit
mkdir -p /var/lib/clusterpanel/snapshots
chmod 700 /var/lib/clusterpanel/snapshots
umask 077
# Only etcd's data directory is visible both in its container and on the host.
(limit=@MINUTES@m; etcd snapshot save /var/lib/etcd/clusterpanel.db)
# From etcd 3.6 on, only etcdutl has this check: etcdctl prints its help and exits with 0.
checked() { "$@" snapshot status /var/lib/etcd/clusterpanel.db 2>/dev/null | grep -E '^[0-9a-f]+, [0-9]+, [0-9]+, '; }
checked etcd || checked etcdutl || checked inside etcd etcdutl || { echo "the snapshot is incomplete" >&2; exit 1; }
mv -f /var/lib/etcd/clusterpanel.db /var/lib/clusterpanel/snapshots/@NAME@.db
