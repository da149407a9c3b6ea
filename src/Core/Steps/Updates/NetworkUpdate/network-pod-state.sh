. environment.sh
## The API server counts the versions of a DaemonSet's template, and each pod has the number of its own.
wanted=$(@KUBECTL@ get @DAEMON_SET@ -o 'jsonpath={.metadata.annotations.deprecated\.daemonset\.template\.generation}') || exit
fields='{.metadata.labels.pod-template-generation}|{.metadata.deletionTimestamp}|{.status.conditions[?(@.type=="Ready")].status}'
waiting='{.status.initContainerStatuses[*].state.waiting.reason} {.status.containerStatuses[*].state.waiting.reason}'
pods=$(@KUBECTL@ get @PODS@ --field-selector spec.nodeName=@NODE@ \
  -o "jsonpath={range .items[*]}$fields|{.metadata.name} is not ready: $waiting{\"\\n\"}{end}") || exit
echo "$pods" | awk -F '|' -v wanted="$wanted" '
  $2 || !NF { next }
  $1 != wanted { said = "outdated"; exit }
  { said = $3 == "True" ? "right" : $4 }
  END { print said ? said : "the node has no pod of the network yet" }'
