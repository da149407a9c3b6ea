. patch-kubelet-function.sh
keep_copies /usr/bin/kubelet /usr/bin/kubeadm /usr/bin/kubectl \
  /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
@KUBEADM@ upgrade @ARGUMENTS@
patch_kubelet
