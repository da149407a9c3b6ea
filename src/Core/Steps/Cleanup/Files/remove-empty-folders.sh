## Removes the sockets and empty folders that the cluster has left.
# Sockets have no content, and CSI drivers leave theirs.
prune() { find "$1" -depth \( -type s -o -type d -empty \) -delete; }
each_new prune /var/lib/kubelet/pods /var/lib/kubelet/pki /var/lib/kubelet/plugins /var/lib/kubelet/checkpoints \
  /etc/kubernetes/manifests /etc/kubernetes/pki /etc/kubernetes/tmp /var/lib/cni /usr/libexec/kubernetes
