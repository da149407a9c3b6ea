fields='{.metadata.namespace} {.metadata.name} {.spec.volumes[*].hostPath.path} {.metadata.ownerReferences[*].kind}'
pods=$(@KUBECTL@ get pods --all-namespaces --field-selector spec.nodeName=@NODE@ -o "jsonpath={range .items[*]}$fields{\"\\n\"}{end}")
echo "$pods" | grep ' DaemonSet$' | grep -e '@PATTERN@' | while read -r namespace name _; do
  @KUBECTL@ -n "$namespace" delete pod "$name" --grace-period 5 --ignore-not-found
done
