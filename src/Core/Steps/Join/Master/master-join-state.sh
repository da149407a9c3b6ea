. environment.sh
. kubeadm-files-functions.sh
. votes-function.sh
if [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/bootstrap-kubelet.conf ] &&
  [ ! -e /etc/kubernetes/admin.conf ] && [ -z "$(kubeadm_manifests)" ] &&
  [ ! -e /var/lib/etcd/member ]; then echo absent; exit 0; fi
if [ -e /var/lib/clusterpanel/kubeadm/joined ] && [ -e /etc/kubernetes/manifests/etcd.yaml ] &&
  [ -e /etc/kubernetes/kubelet.conf ]; then echo joined; exit 0; fi
if votes; then echo @AFTER_VOTE@; exit 0; fi
echo partial
