. write-join-configuration.sh
rm -f /var/lib/clusterpanel/kubeadm/joined /var/lib/clusterpanel/kubeadm/voting
@WRITE_PATCH@@KUBEADM@ --skip-phases kubelet-wait-bootstrap,control-plane-join,wait-control-plane
: > /var/lib/clusterpanel/kubeadm/voting
