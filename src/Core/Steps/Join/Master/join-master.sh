. write-join-configuration.sh
rm -f /var/lib/clusterpanel/kubeadm/joined
@WRITE_PATCH@@WATCH_ETCD@
@KUBEADM@@PATCH_ARGUMENT@
: > /var/lib/clusterpanel/kubeadm/joined
