. host-port-rules-function.sh
for chain in $(host_port_rules | awk '$4 == "stale" && !seen[$1]++ { print $1 }'); do
  iptables -w -t nat -S "$chain"
  iptables -w -t nat -F "$chain"
done
