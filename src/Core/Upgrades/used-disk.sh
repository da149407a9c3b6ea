. environment.sh
@MISSING@
if @UNPACKED@; then echo "package unpacked"; fi
if [ -z "$(missing)" ]; then echo "images imported"; fi
if findmnt -n -o OPTIONS -T /var/lib/clusterpanel 2>/dev/null | tail -n 1 | grep -qw noexec; then echo "mounted noexec"; fi
sed -n 's/^imageGCHighThresholdPercent: *\([0-9]*\).*/threshold \1/p' /var/lib/kubelet/config.yaml 2>/dev/null || :
# An upgrade of a master saves a snapshot of etcd, and kubeadm copies its data. Before that, the copies of earlier upgrades are deleted.
if [ -d /var/lib/etcd/member ]; then
  echo "etcd $(du -sk /var/lib/etcd | cut -f 1)"
  echo "copies $(du -ck /etc/kubernetes/tmp/kubeadm-backup-etcd* 2>/dev/null | tail -n 1 | cut -f 1)"
fi
