cd /etc/kubernetes/pki || exit 1
set --
for f in ca.crt ca.key front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key; do [ ! -f "$f" ] || set -- "$@" "$f"; done
tar -chf - "$@"
