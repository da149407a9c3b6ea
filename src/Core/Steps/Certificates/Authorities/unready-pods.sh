row='{.metadata.namespace}/{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}'
pods=$(@KUBECTL@ get pods -A --field-selector spec.nodeName=@NODE@,status.phase=Running -o "jsonpath={range .items[*]}$row{end}") || exit 1
echo "$pods" | awk 'NF > 0 && $2 != "True" { print $1 }'
