## "hurry" runs beside "kubeadm upgrade". It can end at any moment. Where the kernel cannot close connections, kubeadm only waits longer.
## Needs kept-manifests-functions.sh.
listens() { ss -ltn "sport = :$1" | grep -q LISTEN; }
close() { ss -K -tn state established "$1" || :; }
refresh() {
. refresh-pod-status.sh
}
# After an outage, kubelet waits up to a minute until it watches its API server again. Until then it cannot report the new pod, for which
# kubeadm waits. Containers keep running.
wake_kubelet() {
  pod=$(@KUBECTL@ -n kube-system get pod kube-apiserver-@NODE@ -o 'jsonpath={.spec.containers[0].image} {.status.phase}') || return
  case $pod in *":@VERSION@ Running") ;; *) systemctl restart kubelet ;; esac
}
# From 1.22 on, kubelet starts a static pod only after the old one has ended, and looks every 10 to 15 s. After a restart it looks at once.
start_successor() {
  case @VERSION@ in v1.1?.* | v1.2[012].*) return 0 ;; esac
  case $started in *"$1"*) return 0 ;; esac
  if pgrep -x "$1" >/dev/null; then absent=0; else absent=$((absent + 1)); fi
  [ "$absent" = 3 ] || return 0
  started="$started $1" absent=0
  systemctl restart kubelet || :
}
# While a static pod is replaced, connections that lead nowhere prolong its outage by half a minute.
hurry() {
  if ! listens 2379 || ! listens @PORT@; then return; fi
  ending=0 serving=0 absent=0 started='' replaced=
  while sleep 0.5; do
    serving=$((serving + 1))
    if ! listens 2379; then
      # The old etcd waits for its clients. kubelet starts the new one only after a request to the API server, which waits for etcd.
      close 'sport = :2379'
      close 'dst @ADDRESS@:@PORT@'
      serving=0
      start_successor etcd
    elif [ "$ending" != 0 ]; then
      start_successor kube-apiserver
    fi
    if listens @PORT@; then ending=0; else ending=$((ending + 1)) serving=0 replaced=yes; fi
    # The old API server waits for its watches until kubelet kills it. Other requests get three seconds.
    [ "$ending" -le 6 ] || close 'sport = :@PORT@'
    [ $((serving % 8)) = 7 ] || continue
    if [ "$replaced" ] && responds kube-apiserver && wake_kubelet; then replaced=; else refresh & fi
  done
}
