#!/bin/bash
# Source: https://github.com/rancher-archives/rke/issues/3440 (also projectcalico/calico#3412, containernetworking/plugins#683, #512)
# Symptom: a pod with the host ports 80 and 443 is long gone, but the rules of the plugin portmap have stayed. They send all visitors to its
#   old address. Traefik is Ready and answers /ping.
# Right: Degraded, names the node and the ports, and points to the NAT rule. Visitors get through again. No Repair claims that this node is
#   healed.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/stale-host-port-rule; mkdir -p "$S"
address=$(sed -n 's/^ADDRESS=//p' /etc/clusterpanel/gateway-ip.conf)
own=$(ip -o -4 addr show dev eth0 | awk '{ sub("/.*", "", $4); print $4; exit }')
chain=CNI-DN-7e57ab1e0000000000010
hook=(-m addrtype --dst-type LOCAL -j CNI-HOSTPORT-DNAT)
jump=(CNI-HOSTPORT-DNAT -p tcp -m multiport --dports "80,443" -j "$chain")
t() { iptables -w -t nat "$@"; }
plant() {
  gone=$(sed -n 's|.*"subnet": "\([0-9.]*\)\.0/24".*|\1.250|p' /etc/cni/net.d/10-hostgw.conflist)
  [ "$gone" ] || { echo "the pods' network of this node is unknown" >&2; exit 3; }
  if t -N CNI-HOSTPORT-DNAT 2> /dev/null; then : > "$S/made"; fi
  t -N $chain
  for port in 80 443; do t -A $chain -p tcp --dport $port -j DNAT --to-destination "$gone:$port"; done
  t -A "${jump[@]}"
  for from in PREROUTING OUTPUT; do t -C $from "${hook[@]}" 2> /dev/null || t -A $from "${hook[@]}"; done
}
# The rules catch this host's own requests too. The harm lasts while this node could not serve visitors, also after the address has moved.
check() {
  result=1
  for target in "$address" "$own"; do
    status=$(curl -s -m 5 -o /dev/null -w '%{http_code}' "http://$target/")
    echo "http://$target/: $status"
    [ "$status" != 000 ] || result=0
  done
  return $result
}
undo() {
  { t -D "${jump[@]}" || :; t -F $chain || :; t -X $chain || :; } 2> /dev/null
  [ -e "$S/made" ] || return 0
  { t -D PREROUTING "${hook[@]}" || :; t -D OUTPUT "${hook[@]}" || :; t -X CNI-HOSTPORT-DNAT || :; } 2> /dev/null
}
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
