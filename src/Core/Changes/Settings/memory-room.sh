## Prints "NODE RESERVED FREE", in MiB, for each node whose pods request more than the reservation would leave them.
. environment.sh
nodes=$(@KUBECTL@ get nodes \
  -o 'jsonpath={range .items[*]}node {.metadata.name} {.status.capacity.memory} {.status.allocatable.memory}{"\n"}{end}') || exit
pods=$(@KUBECTL@ get pods --all-namespaces --field-selector status.phase!=Succeeded,status.phase!=Failed,spec.nodeName!= \
  -o 'jsonpath={range .items[*]}pod {.spec.nodeName} {.spec.containers[*].resources.requests.memory}{"\n"}{end}') || exit
printf '%s\n' "$nodes" "$pods" | awk '@RESERVED@
  function kib(quantity, unit) {
    unit = quantity
    sub(/^[0-9.]*/, "", unit)
    if (unit ~ /^[KMGTP]i$/) return quantity * 1024 ^ (index("KMGTP", substr(unit, 1, 1)) - 1)
    if (unit ~ /^[kMGTP]$/) return quantity * 1000 ^ index("kMGTP", unit) / 1024
    return quantity / (unit == "m" ? 1024000 : 1024)
  }
  $1 == "node" { wanted[$2] = reserved(kib($3)); free[$2] = kib($4) }
  $1 == "pod" { for (i = 3; i <= NF; i++) free[$2] -= kib($i) }
  END { for (node in wanted) if (free[node] < wanted[node] * 1024) printf "%s %d %d\n", node, wanted[node], free[node] / 1024 }' | sort
