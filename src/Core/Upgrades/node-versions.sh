fields='{.metadata.name}{" "}{.status.nodeInfo.kubeletVersion}{" "}{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
@KUBECTL@ get nodes -o "jsonpath={range .items[*]}$fields{end}"
