## Ends the pods, and deletes what makes the host a node. kubeadm reset would empty whole folders, and some versions even volumes.
. node-files-function.sh
. root-kubeconfig-function.sh
# On a worker, that folder can only be another etcd's.
is_master=@IS_MASTER@
[ "$is_master" = no ] || refuse_mounts_at /var/lib/etcd/member
systemctl stop kubelet 2> /dev/null || :
systemctl disable -q kubelet 2> /dev/null || :
if [ -S /run/containerd/containerd.sock ]; then
. end-containerd-pods.sh
fi
. end-docker-pods.sh
. kill-pods.sh
detach /var/lib/kubelet/pods/ /var/lib/kubelet/plugins/ /run/calico/ /run/cilium/
@BEFORE_DELETION@
node_paths delete
[ "$is_master" = no ] || delete /var/lib/etcd/member
for file in $(node_files); do delete "$file"; done
