## "put_back missing" puts back the manifest that kubeadm has kept of each static pod without one, and "put_back broken" also that of each
## that does not work. "put_back all" puts back each. Sets $returned then. Needs etcd-function.sh and etcd-works-function.sh.
## The file $begun is written when the upgrade begins. After "all_work" has failed, $component is the pod that does not respond.
## Sets: $begun $component $manifests $returned
. responds-function.sh
. within-function.sh
components="etcd kube-apiserver kube-controller-manager kube-scheduler"
manifests=/etc/kubernetes/manifests
# What kubeadm has kept since this file was written belongs to this upgrade.
begun=/var/lib/clusterpanel/kubeadm/upgrading
returned=
all_work() { for component in $components; do within 90 responds "$component" || return; done; }
# A kubelet that has started without its API server deletes no pod, so a pod that was put back would wait for the broken one forever.
await_returned() {
  all_work || { systemctl restart kubelet && all_work; } || echo "$component does not respond yet" >&2
}
fits() {
  [ -e "$manifests/$2.yaml" ] || return 1
  case $1 in missing) return 0 ;; all) return 1 ;; esac
  # Nothing may be newer than the API server. A newer etcd works with an older one.
  if [ "$returned" ] && [ "$2" != etcd ]; then return 1; fi
  within 90 responds "$2"
}
# Not "head": a unit ignores SIGPIPE, so echo would report the closed pipe in the same words as a full disk.
kept_manifest() {
  find /etc/kubernetes/tmp -maxdepth 1 -name 'kubeadm-backup-manifests*' -newer "$begun" 2>/dev/null | sort | while read -r kept; do
    [ ! -e "$kept/$1.yaml" ] || echo "$kept/$1.yaml"
  done | sed -n 1p
}
put_back() {
  for component in $components; do
    kept=$(kept_manifest "$component")
    if [ -z "$kept" ] || cmp -s "$kept" "$manifests/$component.yaml" || fits "$1" "$component"; then continue; fi
    # kubelet reads every file in the directory of the manifests.
    cp -p "$kept" "/etc/kubernetes/$component.clusterpanel"
    mv -f "/etc/kubernetes/$component.clusterpanel" "$manifests/$component.yaml"
    echo "$component rolls back to the manifest that kubeadm has kept: $kept"
    returned=yes
  done
}
