## Sets $nodes to the names of the nodes whose annotation lacks the socket of their runtime.
## Sets: $nodes
fields='{.metadata.name}|{.status.nodeInfo.kubeletVersion}|{.metadata.annotations.kubeadm\.alpha\.kubernetes\.io/cri-socket}{"\n"}'
nodes=$(@KUBECTL@ get nodes@SELECTOR@ -o "jsonpath={range .items[*]}$fields{end}") || exit 1
# From 1.34 on, kubeadm keeps the socket in a file on the host.
nodes=$(echo "$nodes" | awk -F '|' -v members=' @NODES@ ' '
  index(members, " " $1 " ") && ($3 == "" || ($3 ~ /dockershim/) != @IS_DOCKER@) &&
    split($2, version, ".") && version[2] + 0 < 34 { printf "%s ", $1 }')
