# The pods of the cluster's DNS were deleted with the cordon, and the drain would wait for their end. A selector cannot name their
# namespace, so the drain skips none if a pod in another one has their label, such as the DNS of a virtual cluster.
namespaces=$(@KUBECTL@ get pods --all-namespaces -l k8s-app=kube-dns --field-selector spec.nodeName=@NODE@ \
  -o 'jsonpath={range .items[*]}{.metadata.namespace}{"\n"}{end}')
set -- --pod-selector 'k8s-app!=kube-dns'
if echo "$namespaces" | grep -qvx -e kube-system -e ''; then set --; fi
@DRAIN@ "$@"
