# Fails if too many other nodes are unavailable. A node that is unavailable itself does not make it worse.
# Skipped nodes do not count, nor do those that stay cordoned after the deployment.
read -r skipped || :
fields='{.metadata.name}|{.spec.unschedulable}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
nodes=$(@KUBECTL@ get nodes -o "jsonpath={range .items[*]}$fields{end}") || exit 1
echo "$nodes" | awk -F '|' -v node='@NODE@' -v most='@MOST@' -v stay=' @STAY@ ' -v skipped=" $skipped " '
  $1 == "" || ($3 == "True" && $2 != "true") { next }
  $1 == node { down = 1; next }
  index(skipped, " " $1 " ") { next }
  $3 == "True" && index(stay, " " $1 " ") { next }
  { others = others ", " $1 ($3 == "True" ? " is cordoned" : " is not Ready"); n++ }
  END { if (!down && n >= most + 0) { print substr(others, 3); exit 1 } }'
