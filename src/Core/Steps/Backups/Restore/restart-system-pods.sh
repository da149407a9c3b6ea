for namespace in kube-system kube-flannel calico-system tigera-operator; do
  pods=$(@KUBECTL@ -n "$namespace" get pods -o 'jsonpath={range .items[*]}{.metadata.ownerReferences[0].kind} {.metadata.name}{"\n"}{end}')
  printf '%s\n' "$pods" | awk '$1 == "DaemonSet" || $1 == "ReplicaSet" { print $2 }' |
    xargs -r @KUBECTL@ -n "$namespace" delete pod --ignore-not-found --wait=false
done
