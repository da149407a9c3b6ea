## Prints the status of the node's condition Ready, and when kubelet last renewed its Lease.
@KUBECTL@ -n kube-node-lease get node/@NODE@ lease/@NODE@ \
  -o 'jsonpath={.items[0].status.conditions[?(@.type=="Ready")].status} {.items[1].spec.renewTime}'
