all=$(ss -tnp state established) || exit 1
# The load balancer of an adopted cluster's owner connects to all masters.
others=$(echo "$all" | grep -vE '"(haproxy|nginx|kube-vip)"' |
  awk '$4 ~ /^\[?(::ffff:)?(@OTHERS@)\]?:@PORT@$/ { print $4, $5 }' | sort | uniq -c | tr '\n' ';')
[ -z "$others" ] || { echo "still connected: $others"; exit 1; }
pods=$(grep -lE '^(@OTHERS@)[[:space:]]+@NAME@$' /var/lib/kubelet/pods/*/etc-hosts 2>/dev/null | wc -l)
[ "$pods" = 0 ] || { echo "the hosts files of $pods pods name another master"; exit 1; }
