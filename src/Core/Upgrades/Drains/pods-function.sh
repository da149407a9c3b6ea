# Prints NAMESPACE/NAME|UID|STATE|FINALIZERS|LABELS|NODE|CONTROLLER|EMPTYDIR|READY for each pod.
## EMPTYDIR is empty unless the pod has such a volume, and lacks the annotation that allows its loss.
## Like kubectl's, a drain leaves static pods and those of DaemonSets, and needs no controller for pods that have ended.
# shellcheck disable=SC2120
pods() {
  fields='{.metadata.namespace}/{.metadata.name}|{.metadata.uid}|{.status.phase}|{.metadata.finalizers[*]}|{.metadata.labels}|'
  fields=$fields'{.spec.nodeName}|{.metadata.ownerReferences[?(@.controller==true)].name}|{.spec.volumes[*].emptyDir}|'
  fields=$fields'{.status.conditions[?(@.type=="Ready")].status}|{.metadata.ownerReferences[?(@.controller==true)].kind}|'
  fields=$fields'{.metadata.deletionTimestamp}|{.metadata.annotations.kubernetes\.io/config\.mirror}|'
  fields=$fields'{.metadata.annotations.cluster-autoscaler\.kubernetes\.io/safe-to-evict}{"\n"}'
  listed=$(@KUBECTL@ get pods --all-namespaces "$@" -o "jsonpath={range .items[*]}$fields{end}") || return 1
  printf '%s\n' "$listed" | awk -F '|' -v OFS='|' -v now="$(date -u +%Y-%m-%dT%H:%M:%SZ)" '
    NF < 12 || $6 == "" { next }
    {
      if ($12 != "" || $10 == "DaemonSet") state = "stays"
      else if ($11 != "") state = $11 < now ? "overdue" : "terminating"
      else if ($3 == "Succeeded" || $3 == "Failed") state = "ended"
      else state = $10 == "" ? "alone" : "running"
      print $1, $2, state, $4, $5, $6, $7, ($13 == "true" ? "" : $8), $9
    }'
}
