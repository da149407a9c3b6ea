. etcd-function.sh
. settle-etcd-function.sh
if has_begun && settle 90; then rm -f "$kept"; fi
