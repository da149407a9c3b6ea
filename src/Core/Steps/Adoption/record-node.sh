. node-files-function.sh
b=/var/lib/clusterpanel/before
# Backups know a node by the time of this mark, and knew it by that of the CA's file until now.
mkdir -p /var/lib/clusterpanel/kubeadm
[ -e /var/lib/clusterpanel/kubeadm/joined ] || touch -r /etc/kubernetes/pki/ca.crt /var/lib/clusterpanel/kubeadm/joined
[ ! -e "$b/done" ] || exit 0
. begin-record.sh
# Cleaning leaves alone what this list has.
{
  existing /var/lib/kubelet /var/lib/etcd /var/lib/kubelet/lost+found /var/lib/etcd/lost+found
  existing /etc/cni /etc/cni/net.d /etc/cni/net.d/*podman* /etc/cni/net.d/*nerdctl*
  for t in $(existing /opt/cni /usr/libexec/kubernetes /etc/clusterpanel /usr/local/lib/clusterpanel); do find -H "$t"; done
  find -H /etc/kubernetes | grep -avE '^/etc/kubernetes/(pki|manifests|tmp|renewed)(/|$)' | grep -avxF -e "$(node_files)"
} | sort > "$b/trees"
# It deletes these files, because the record has no copy of them.
units=/etc/systemd/system
{
  printf '%s\n' /usr/bin/kubeadm /usr/bin/kubectl /usr/bin/kubelet $units/kubelet.service $units/kubelet.service.d/05-found.conf \
    $units/kubelet.service.d/10-kubeadm.conf
  existing /usr/local/bin/kubeadm /usr/local/bin/kubectl /usr/local/bin/kubelet /usr/bin/kubelet-pre-start.sh
} > "$b/kept"
xargs cksum < "$b/kept" > "$b/sums" 2> /dev/null || :
echo $units/kubelet.service.d > "$b/made"
# With an empty state, all interfaces and rules with the names of a pod network count as this cluster's.
touch "$b/state" "$b/units" "$b/modes" "$b/found"
: > "$b/done"
