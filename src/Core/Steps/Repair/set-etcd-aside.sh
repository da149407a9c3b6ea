# Without its data, a member that starts could found a cluster of its own.
systemctl stop kubelet
rm -f /etc/kubernetes/manifests/etcd.yaml
. stop-static-pods.sh
[ -d /var/lib/etcd/member ] || exit 0
aside=/var/lib/etcd-before-rebuild-$(date -u +%Y%m%d-%H%M%S)
mkdir -m 700 "$aside"
mv /var/lib/etcd/member "$aside"/
echo "etcd's previous data is kept in $aside."
