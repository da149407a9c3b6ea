## "etcd" runs etcdctl for this master's own member: the package's, or the one in etcd's container. Neither needs the API.
## A caller can set $endpoints to ask other members, and $limit to a timeout other than 10s.
## Reads: $endpoints $limit
. container-functions.sh
etcd() {
  set -- "$@" --endpoints "${endpoints:-https://127.0.0.1:2379}" --command-timeout "${limit:-10s}" \
    --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key
  if command -v etcdctl >/dev/null 2>&1; then ETCDCTL_API=3 etcdctl "$@"; else inside etcd etcdctl "$@"; fi
}
