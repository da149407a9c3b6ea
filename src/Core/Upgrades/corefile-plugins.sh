. environment.sh
corefile=$(@KUBECTL@ -n kube-system get configmap coredns --ignore-not-found \
  -o 'jsonpath={.data.Corefile}') || exit 1
# A plugin begins a line directly in a server's block.
printf '%s\n' "$corefile" | awk '
  { gsub(/"[^"]*"/, ""); sub(/#.*/, "") }
  depth == 1 && $1 ~ /^[a-z][a-z0-9_]*$/ { print "plugin", $1 }
  { depth += gsub(/[{]/, "") - gsub(/[}]/, "") }'
