# Prints NAME|READY|REASON for the pods of the cluster's DNS that are not deleted. The reason is that of a pod without a node.
dns_pods() {
  fields='{.metadata.deletionTimestamp}|{.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|'
  fields=$fields'{.status.conditions[?(@.type=="PodScheduled")].reason}{"\n"}'
  listed=$(@KUBECTL@ -n kube-system get pods -l k8s-app=kube-dns \
    -o "jsonpath={range .items[*]}$fields{end}") || return 1
  echo "$listed" | sed -n 's/^|//p'
}
# Succeeds if, in such a list, only this pod serves.
serves_alone() { [ "$(echo "$1" | sed -n 's/|True|.*//p')" = "$2" ]; }
