nodes='@NODES@'
for node in $nodes; do
  @KUBECTL@ delete node "$node" --ignore-not-found --timeout=60s
  # kubeadm would ask the etcd of each mirror pod. No kubelet is left to confirm the end of any of them.
  @KUBECTL@ delete pods --all-namespaces --field-selector "spec.nodeName=$node" --grace-period=0 --force --wait=false 2> /dev/null
done
