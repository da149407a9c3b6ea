## Sets: $watcher
. write-join-configuration.sh
. votes-function.sh
# If this script is interrupted, the next attempt undoes the join and runs all phases.
done_phases=
! votes || done_phases=preflight,control-plane-prepare,kubelet-start,etcd-join
rm -f /var/lib/clusterpanel/kubeadm/joined /var/lib/clusterpanel/kubeadm/voting
api_is_ready() (
@API_READY@
)
has_pods_from_api() {
  set -- /var/lib/kubelet/pods/*/volumes/kubernetes.io~projected
  [ -e "$1" ]
}
# kubelet uses this master's own API server. The longer that takes to start, the longer kubelet pauses between its tries, up to a minute.
wake_kubelet() {
  until api_is_ready; do sleep 1; done
  has_pods_from_api || systemctl restart kubelet
}
wake_kubelet > /dev/null 2>&1 9>&- &
watcher=$!
@WRITE_PATCH@@KUBEADM@ ${done_phases:+--skip-phases "$done_phases"}
: > /var/lib/clusterpanel/kubeadm/joined
