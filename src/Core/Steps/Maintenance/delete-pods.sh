# Before Kubernetes 1.18, kubectl drain cannot ignore PodDisruptionBudgets. Like it, this skips static pods and those of DaemonSets.
fields='{.metadata.namespace}|{.metadata.name}|{.metadata.deletionTimestamp}|{.metadata.annotations.kubernetes\.io/config\.mirror}'
owner='{.metadata.ownerReferences[*].kind}{"\n"}'
pods=$(
  @KUBECTL@ get pods --all-namespaces --field-selector spec.nodeName=@NODE@ \
    -o "jsonpath={range .items[*]}$fields|$owner{end}"
)
pods=$(echo "$pods" | awk -F '|' '$2 != "" && $4 == "" && $5 !~ /DaemonSet/')
echo "$pods" | awk -F '|' '$2 != "" && $3 == "" { names[$1] = names[$1] " " $2 } END { for (n in names) print n names[n] }' |
  while read -r namespace names; do
    # shellcheck disable=SC2086 # several names
    @KUBECTL@ -n "$namespace" delete pod $names --wait=false --ignore-not-found
  done
# A pod counts as gone when its grace period is over.
left=$(
  echo "$pods" | awk -F '|' -v now="$(date -u +%Y-%m-%dT%H:%M:%SZ)" \
    '$2 != "" && ($3 == "" || $3 >= now) { print "pod " $1 "/" $2 " is terminating" }'
)
[ -z "$left" ] || { echo "$left"; exit 1; }
