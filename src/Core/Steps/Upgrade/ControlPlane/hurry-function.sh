## "hurry" runs beside "kubeadm upgrade", and can end at any moment. Where the kernel cannot close connections, kubeadm only waits longer.
## Needs kept-manifests-functions.sh.
. hurry-etcd-function.sh
refresh() {
. refresh-pod-status.sh
}
# After an outage, kubelet waits up to a minute until it watches its API server again. Until then it cannot report the new pod, for which
# kubeadm waits. Containers keep running. A restart during the outage would be faster, but kubeadm could not go back: see await_returned.
wake_kubelet() {
  pod=$(@KUBECTL@ -n kube-system get pod kube-apiserver-@NODE@ -o 'jsonpath={.spec.containers[0].image} {.status.phase}') || return
  case $pod in *":@VERSION@ Running") ;; *) systemctl restart kubelet ;; esac
}
# While a static pod is replaced, connections that lead nowhere prolong its outage by half a minute.
hurry() {
  if ! listens 2379 || ! listens @PORT@; then return; fi
  ending=0 serving=0 replaced=
  while sleep 0.5; do
    serving=$((serving + 1))
    if ! listens 2379; then
      hurry_etcd
      serving=0
    fi
    if listens @PORT@; then ending=0; else ending=$((ending + 1)) serving=0 replaced=yes; fi
    # The old API server waits for its watches until kubelet kills it. Other requests get three seconds.
    [ "$ending" -le 6 ] || close 'sport = :@PORT@'
    [ $((serving % 8)) = 7 ] || continue
    if [ "$replaced" ] && responds kube-apiserver && wake_kubelet; then replaced=; else refresh & fi
  done
}
