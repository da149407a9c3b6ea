set -e
row='{.metadata.namespace} {.metadata.name} {.metadata.ownerReferences[0].kind} {.spec.hostNetwork}{"\n"}'
pods=$(@KUBECTL@ get pods -A -o "jsonpath={range .items[*]}$row{end}")
# The rollout of a DaemonSet would wait for a node that is off.
echo "$pods" | while read -r namespace name owner is_on_host; do
  [ "$owner $is_on_host" != 'DaemonSet true' ] || @KUBECTL@ -n "$namespace" delete pod "$name" --wait=false --ignore-not-found
done
dns=$(@KUBECTL@ -n kube-system get deployments -l k8s-app=kube-dns -o name)
for deployment in $dns; do @KUBECTL@ -n kube-system rollout restart "$deployment"; done
