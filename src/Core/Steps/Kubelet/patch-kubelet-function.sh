## "patch_kubelet" patches the configuration that kubeadm has just written. Needs patch-functions.sh.
. kept-kubelet-functions.sh
patch_kubelet() {
  [ -e "$kubelet_config" ] || return 0
  cp -p "$kubelet_config" "$kubelet_copies.yaml" && patch_file kubeletconfiguration "$kubelet_copies.yaml" &&
    replace_file "$kubelet_copies.yaml" "$kubelet_config"
}
