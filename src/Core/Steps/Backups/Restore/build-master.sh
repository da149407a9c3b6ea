. move-manifests-function.sh
. admin-group-function.sh
systemctl stop kubelet
mkdir -p /var/lib/clusterpanel/kubeadm
cat > /var/lib/clusterpanel/kubeadm/init.yaml <<'KUBEADM'
@CONFIGURATION@
KUBEADM
@WRITE_PATCH@
# The whole of kubeadm init would wait for an empty etcd, and overwrite the cluster's objects.
phase() { kubeadm init phase "$@" --config /var/lib/clusterpanel/kubeadm/init.yaml; }
if [ ! -e /etc/kubernetes/pki/apiserver.crt ]; then
  phase certs all
  for name in admin controller-manager scheduler; do
    # kubeadm would give admin.conf the revoked group.
    if [ $name = admin ] && [ "$(admin_group)" ]; then continue; fi
    rm -f "/etc/kubernetes/$name.conf"
    phase kubeconfig "$name"
  done
fi
phase etcd local@PATCH_ARGUMENT@
phase control-plane all@PATCH_ARGUMENT@
move_manifests /etc/kubernetes/manifests "$aside"
phase kubelet-start
: > /var/lib/clusterpanel/kubeadm/joined
sync
