## "placement" prints where the pods of CoreDNS run: a word of SpreadDnsPods.Placement, and details.
dns() { @KUBECTL@ -n kube-system "$@"; }
of_coredns() { dns get deployment coredns --ignore-not-found -o "go-template=$1"; }
# Prints NAME|NODE|READY|REASON|DELETED|HASH|SPARE. The reason says why a pod does not run.
coredns_pods() {
  fields='{.metadata.name}|{.spec.nodeName}|{.status.conditions[?(@.type=="Ready")].status}'
  fields=$fields'|{.status.conditions[?(@.type=="PodScheduled")].reason}{.status.containerStatuses[0].state.waiting.reason}'
  fields=$fields'|{.metadata.deletionTimestamp}|{.metadata.labels.pod-template-hash}|{.metadata.labels.clusterpanel-spare}{"\n"}'
  dns get pods -l k8s-app=kube-dns --field-selector 'status.phase!=Failed,status.phase!=Succeeded' \
    -o "jsonpath={range .items[*]}$fields{end}"
}
placement() {
  state='{{.spec.replicas}} {{.metadata.generation}}/{{or .status.replicas 0}}'
  state=$state' {{or .status.observedGeneration 0}}/{{or .status.updatedReplicas 0}} '
  # shellcheck disable=SC2016 # variables of the template
  state=$state'{{range $key, $value := .spec.template.spec.nodeSelector}},{{$key}}={{$value}}{{end}}'
  state=$(of_coredns "{{if not .spec.paused}}$state{{end}}") || return
  # shellcheck disable=SC2086 # words without wildcards
  set -- $state ''
  [ "${1:-0}" != 0 ] || { echo absent; return; }
  nodes=$(dns get nodes -l "${4#,}" --field-selector spec.unschedulable=false \
    -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return
  [ "$(echo "$nodes" | grep -c =True)" -ge 2 ] || { echo confined; return; }
  pods=$(coredns_pods) || return
  printf '%s\n' "$nodes" "$pods" | awk -F '|' -v wanted="$1" -v planned="$2" -v observed="$3" '
    NF < 2 { if (sub(/[=]True$/, "")) usable[$0]; next }
    $5 != "" { if ($2 in usable) ending = $1 " Terminating"; next }
    $7 != "" { spare = $1; next }
    $6 == "" { next }
    { count++ }
    $3 == "True" { ready++; last = $2 " " $1; if (!on[$2]++) places++; next }
    $2 != "" && !($2 in usable) && wanted > 1 { next }
    $4 != "Unschedulable" || wanted == 1 { starting = $1 " " $2 " " $4 }
    END {
      if (starting != "" || !ready || count < wanted || planned != observed) print "starting", starting
      else if (spare != "") print "replaced"
      else if (places > 1) print "spread"
      else if (ready == 1) print "single"
      # The scheduler avoids the node of a pod until that has ended.
      else if (ending != "") print "starting", ending
      else print "crowded", last
    }'
}
