## "host_port_rules" prints "CHAIN PORT ADDRESS stale|live" for each rule of the plugin portmap that takes a port of the gateway on all
## addresses. A rule is stale if no pod has its address.
host_port_rules() {
  timeout 5 iptables -w -t nat -S CNI-HOSTPORT-DNAT 2> /dev/null | sed -n 's/.* -j \(CNI-DN-[^ ]*\)$/\1/p' | sort -u |
    while read -r chain; do timeout 5 iptables -w -t nat -S "$chain"; done |
    sed -nE 's/^-A ([^ ]+) -p tcp .*--dport (80|443) -j DNAT --to-destination ([0-9.]+).*/\1 \2 \3/p' |
    while read -r chain port address; do
      if ls /var/lib/cni/networks/*/"$address" > /dev/null 2>&1 || [ "$(ip route show "$address")" ]; then use=live; else use=stale; fi
      echo "$chain $port $address $use"
    done
}
