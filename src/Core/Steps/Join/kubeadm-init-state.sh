. environment.sh
. kubeadm-files-functions.sh
# Any certificate counts, because an interrupted kubeadm can have left an incomplete one, which it would use the next time.
if [ ! -e /etc/kubernetes/admin.conf ] && [ ! -e /etc/kubernetes/kubelet.conf ] && [ -z "$(kubeadm_certificates)" ] \
  && [ -z "$(kubeadm_manifests)" ] && [ ! -e /var/lib/etcd/member ]; then echo absent; exit 0; fi
# This mark means that init succeeded, even if the API server does not respond at the moment.
if [ -e /var/lib/clusterpanel/kubeadm/initialised ] && [ -e /etc/kubernetes/admin.conf ] &&
  [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then echo "done"; exit 0; fi
# The mark is missing if the host lost power right after init. The addons are the last phase of init.
if kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s -n kube-system \
  get configmap/kubeadm-config daemonset/kube-proxy deployment/coredns >/dev/null 2>&1 &&
  kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s get node @NODE@ >/dev/null 2>&1; then echo "done"; exit 0; fi
echo partial
