#!/bin/sh
# Prepares the node's network before kubelet starts. Part of ClusterPanel; do not edit.
. environment.sh
device() { ip -o -4 addr show | awk '{ split($4, p, "/"); if (p[1] == "@ADDRESS@") { print $2; exit } }'; }
# The kernel looks for a route before kube-proxy's rules redirect a connection to a Service. Without a default route there is none.
if ! ip route get @SERVICE@ >/dev/null 2>&1; then
  ip route replace @SERVICES@ dev "$(device)" src @ADDRESS@
fi
# The gateway of Calico's pods. The kernel answers their ARP requests only for an address to which it has a route.
ip route get 169.254.1.1 >/dev/null 2>&1 || ip route replace 169.254.1.1 dev "$(device)" src @ADDRESS@
# Before 1.38, kubeadm gives all nodes the first master's path to the nameservers for pods. Only hosts with systemd-resolved have its file.
settings=/var/lib/kubelet/config.yaml
resolver=$(sed -n 's/^resolvConf: *//p' "$settings" 2>/dev/null | tr -d "\"'")
if [ "$resolver" ] && [ ! -e "$resolver" ] && ! systemctl is-enabled -q systemd-resolved 2>/dev/null; then
  sed -i 's|^resolvConf:.*|resolvConf: /etc/resolv.conf|' "$settings"
fi
accept() {
  timeout 20 iptables -w -C "$@" -m comment --comment clusterpanel -j ACCEPT 2>/dev/null ||
    timeout 20 iptables -w -A "$@" -m comment --comment clusterpanel -j ACCEPT
}
# Version 1.2 has left this file on nodes with ufw and IPIP. It goes when their firewall is restricted.
[ ! -e /etc/clusterpanel/accept-ipip ] || accept INPUT -p 4
# Docker and some firewalls let the kernel drop what it forwards. Pod networks of earlier years do not add rules for their packets.
if iptables-save 2>/dev/null | sed -n '/^[*]filter/,/^COMMIT/p' | grep -q '^:FORWARD DROP'; then
  accept FORWARD -s @PODS@
  accept FORWARD -d @PODS@
fi
