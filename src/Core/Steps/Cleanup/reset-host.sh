if command -v kubeadm >/dev/null 2>&1; then
@RESET_KUBEADM@
fi
systemctl disable -q --now kubelet 2>/dev/null || :
@END_PODS@
@STOP@
if [ ! -e @MARK@ ] && [ -e /var/lib/clusterpanel/before/images ]; then
  # An existing container runtime keeps its own images.
  @CLUSTER_IMAGES@ | while read -r image; do @REMOVE_IMAGE@ "$image" >/dev/null || :; done
@UNPIN@
fi
. kill-pods.sh
