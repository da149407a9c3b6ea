#!/bin/bash
# Source: https://github.com/projectcalico/calico/issues/4956 (the same state from other causes: acassen/keepalived#2649, #2387,
#   kube-vip/kube-vip#665)
# Symptom: a packet filter drops VRRP between this master and the others. Two masters hold the floating IP, and clients' connections break
#   at random.
# Right: Degraded, names both holders and VRRP. No Repair claims success while both hold the address.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/vrrp-filtered; mkdir -p "$S"
address=$(sed -n 's/^ADDRESS=//p' /etc/clusterpanel/floating-ip.conf)
rule=(-p 112 -m comment --comment bad-day-09 -j DROP)
plant() {
  [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || { echo "only for masters" >&2; exit 3; }
  for chain in INPUT OUTPUT; do iptables -w -C $chain "${rule[@]}" 2> /dev/null || iptables -w -I $chain "${rule[@]}"; done
}
# Only a holder sends VRRP packets. They are counted before the filter.
check() {
  counter=(PREROUTING -i eth0 -p 112 -m comment --comment bad-day-counter)
  iptables -w 3 -t mangle -I "${counter[@]}" || return 2
  sleep 4
  heard=$(iptables -w 3 -t mangle -nvxL PREROUTING | awk '/bad-day-counter/ { print $1; exit }')
  iptables -w 3 -t mangle -D "${counter[@]}"
  [ "$heard" ] || return 2
  if [ "$(ip -o -4 addr show to "$address")" ] && [ "$heard" -gt 0 ]; then echo "two masters hold $address"; return 0; fi
  echo "this master does not share $address with another holder"; return 1
}
undo() { for chain in INPUT OUTPUT; do iptables -w -D $chain "${rule[@]}" 2> /dev/null || :; done; }
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
