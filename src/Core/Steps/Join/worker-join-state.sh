if [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/bootstrap-kubelet.conf ] &&
  [ ! -e /etc/kubernetes/pki/ca.crt ]; then echo absent; exit 0; fi
if [ -e /var/lib/clusterpanel/kubeadm/joined ] && [ -e /etc/kubernetes/kubelet.conf ] &&
  systemctl is-active -q kubelet; then echo joined; exit 0; fi
echo partial
