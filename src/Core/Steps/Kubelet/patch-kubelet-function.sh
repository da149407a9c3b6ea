## "patch_kubelet" patches the configuration that kubeadm has just written. Needs patch-functions.sh.
. rollback-copies-functions.sh
patch_kubelet() {
  [ -e "$kubelet_config" ] || return 0
  cp -p "$kubelet_config" "$rollback_copies.yaml" && patch_file kubeletconfiguration "$rollback_copies.yaml" &&
    replace_file "$rollback_copies.yaml" "$kubelet_config"
}
