. delete-functions.sh
. detach-function.sh
. node-files-function.sh
systemctl stop kubelet 2>/dev/null || :
systemctl disable -q --now kubelet 2>/dev/null || :
@END_PODS@
@STOP@
if [ ! -e @MARK@ ] && [ -e /var/lib/clusterpanel/before/images ]; then
  # An existing container runtime keeps its own images.
  @CLUSTER_IMAGES@ | while read -r image; do @REMOVE_IMAGE@ "$image" >/dev/null || :; done
@UNPIN@
fi
. kill-pods.sh
## kubeadm reset does not run: some versions delete the content of a volume that they could not unmount.
detach /var/lib/kubelet/
each_in /var/lib/kubelet/pods delete
delete /var/lib/etcd/member /var/lib/etcd/clusterpanel.db*
for file in $(node_files); do delete "$file"; done
