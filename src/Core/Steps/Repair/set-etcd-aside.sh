@KEEP_ETCD@
require_room
# Without its data, a member that starts could found a cluster of its own.
systemctl stop kubelet
rm -f /etc/kubernetes/manifests/etcd.yaml
. stop-static-pods.sh
keep_etcd
