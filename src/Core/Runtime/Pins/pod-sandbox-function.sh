## "pod_sandbox_image" prints the image with which this node's runtime starts sandboxes.
. sandbox-image-function.sh
## The file comes first, because containerd 2.0 can dump its default instead.
pod_sandbox_image() {
  if grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env; then
    sed -n 's/.*--pod-infra-container-image=\([^ "]*\).*/\1/p' /var/lib/kubelet/kubeadm-flags.env
  else
    sed -n "s/^ *sandbox\(_image\)\{0,1\} *= *[\"']\([^\"']*\).*/\2/p" /etc/containerd/config.toml 2> /dev/null | grep -m 1 . || sandbox
  fi
}
