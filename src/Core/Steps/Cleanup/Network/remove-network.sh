## Removes what network-functions.sh lists: the cluster's interfaces, addresses, routes and rules.
## The units that would add them again are stopped first.
## Reads: $tools $work
. stop-sharing-function.sh
stop_sharing floating-ip
stop_sharing gateway-ip
# The load balancer removes its rules and its route itself.
if [ -e /etc/systemd/system/clusterpanel-apilb.service ]; then
  systemctl disable -q --now clusterpanel-apilb.service || :
  /usr/local/lib/clusterpanel/apilb clean || :
fi
# Podman names its namespaces alike, but they still have processes.
for n in /run/netns/cni-*; do
  if [ -e "$n" ] && ! was "netns ${n##*/}" && [ -z "$(ip netns pids "${n##*/}")" ]; then ip netns delete "${n##*/}" || :; fi
done
our_services | while read -r protocol service; do ipvsadm -D "$protocol" "$service" || :; done
our_links | while read -r l; do ip link delete "$l" 2>/dev/null || :; done
our_routes | while read -r r; do echo "$r" | xargs ip route del || :; done
lost_routes | while read -r r; do echo "$r" | xargs ip route add || :; done
our_addresses | while read -r device address; do ip addr del "$address" dev "$device" || :; done
for tool in $tools; do
  for table in filter nat mangle raw; do
    our_rules "$tool" "$table" > "$work/rules"
    if [ -s "$work/rules" ]; then
      { echo "*$table"; cat "$work/rules"; echo COMMIT; } | "$tool-restore" --noflush ||
        echo "$tool could not remove rules of table $table" >&2
    fi
  done
done
. remove-nft-rules.sh
our_sets | while read -r s; do ipset destroy "$s" || :; done
pod_network_paths delete
