## Every node has them in these two lines of node-network.sh.
range_after() { sed -n "s|^ *$1 \([0-9.]*/[0-9]*\).*|\1|p" /usr/local/lib/clusterpanel/node-network 2>/dev/null | grep -m 1 .; }
pod_cidr=$(range_after 'accept FORWARD -s') || pod_cidr=@NO_ADDRESS@/32
service_cidr=$(range_after 'ip route replace') || service_cidr=@NO_ADDRESS@/32
