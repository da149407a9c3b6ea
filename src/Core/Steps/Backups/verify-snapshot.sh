## Sets: $work
@SANDBOX@
. within-function.sh
work=@WORK@
umask 077
trap 'end_sandbox; rm -rf "$work/data" "$work/etcd.db" "$work/keys" "$work/page"' EXIT
. snapshot-functions.sh
# The container has a network of its own, with nothing but its loopback. Not even the name localhost exists there.
peer=http://127.0.0.1:2380
restore_snapshot --initial-advertise-peer-urls "$peer" --initial-cluster "default=$peer"
rm "$work/etcd.db"
sandbox etcd --data-dir /work/data --quota-backend-bytes $((2 * size + 1073741824)) \
  --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "default=$peer" \
  --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 > "$work/log" 2>&1 &
server=$!
scratch() { in_sandbox etcdctl --endpoints http://127.0.0.1:2379 --command-timeout 60s "$@"; }
# The snapshot of a full database contains its alarm.
has_started() {
  kill -0 "$server" 2> /dev/null || { tail -n 5 "$work/log" >&2; echo "etcd does not start with the restored data" >&2; exit 1; }
  scratch alarm disarm > /dev/null 2>&1
}
within 600 has_started || { echo "etcd did not start with the restored data within ten minutes" >&2; exit 1; }
scratch put /clusterpanel/verified yes > /dev/null
from=/registry/
: > "$work/keys"
# In pages, because etcd loads the values too. A blank sorts before all characters of keys.
while scratch get "$from" /registry0 --keys-only --limit 2000 > "$work/page" || exit 1; grep . "$work/page" >> "$work/keys"; do
  from="$(tail -n 1 "$work/keys") "
done
grep -qx /registry/namespaces/kube-system "$work/keys" || { echo "the restored data has no namespace kube-system" >&2; exit 1; }
awk -F / '
  { kind = $3 }
  kind ~ /\./ { kind = $4 "." kind }
  kind == "services" && $4 == "endpoints" { kind = $4 }
  kind == "minions" { kind = "nodes" }
  kind == "controllers" { kind = "replicationcontrollers" }
  kind == "ingress" { kind = "ingresses" }
  kind !~ /^(masterleases|peerserverleases|ranges|health)$/ { count[kind]++ }
  END { for (kind in count) print kind, count[kind] }' "$work/keys" > "$work/objects"
