## Sealos's installer writes the drop-in containerd.conf. The file stays when a Sealos cluster is cleaned, and later kubelets reject its
## flags. With other content, or on a node, the file is the owner's.
has_sealos_flags() {
  [ ! -e /etc/kubernetes/kubelet.conf ] && grep -qs container-runtime=remote /etc/systemd/system/kubelet.service.d/containerd.conf
}
