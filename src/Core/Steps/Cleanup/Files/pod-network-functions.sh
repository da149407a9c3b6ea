## Tells the files and networks of pods from those of others. $plugins has the names of CNI plugins.
## Podman and nerdctl share CNI's folders with pods, and owners write configurations by hand.
## Reads: $before
## Sets: $plugins
# Pod networks copy these to /opt/cni/bin, also over the panel's.
plugins='antrea bandwidth bridge calico calico-ipam cilium-cni dhcp dummy firewall flannel host-device host-local install ipvlan kube-ovn
  loopback macvlan multus portmap ptp sbr static tap tuning vlan vrf'
# Other networks than these have the name of their pods, or of an object in the package's manifest.
is_pod_network() {
  case $1 in
    '' | *[!a-z0-9-]*) return 1 ;;
    antrea | calico | canal | cilium | flannel | kube-ovn | kuberouter | multus | weave | cbr0 | k8s-pod-network) return 0 ;;
  esac
  for logs in /var/log/pods/kube-*_"$1"-?????_*; do [ ! -d "$logs" ] || return 0; done
  grep -rqsE "(k8s-app|app): $1([,}]|\$)" /var/lib/clusterpanel/package/*/kube/conf
}
# 10-NAME.conflist. The panel has moved those away that the host had before.
is_pod_network_file() {
  case $1 in *.conf | *.conflist) ;; *) return 1 ;; esac
  stem=${1##*/} && stem=${stem#[0-9][0-9]-}
  stem=${stem%.*}
  # On another tool's node, flanneld can be a unit with a file by hand, which no pod would write again.
  [ ! -e "$before/found" ] || ls -d /var/log/pods/*_*"$stem"*_* > /dev/null 2>&1 || return 1
  is_pod_network "$stem" && { ! existed "$1" || is_kept "$1"; }
}
# The names under which CNI plugins keep the addresses and rules of pods.
pod_networks() {
  {
    printf '%s\n' cbr0 cni-loopback k8s-pod-network
    for leases in /var/lib/cni/networks/*; do ! is_pod_network "${leases##*/}" || echo "${leases##*/}"; done
    for file in /etc/cni/net.d/*; do
      if is_pod_network_file "$file" || { ! existed "$file" && grep -qs '"bridge" *: *"cni0"' "$file"; }; then
        grep -o '"name" *: *"[A-Za-z0-9][A-Za-z0-9_.-]*"' "$file" | cut -d '"' -f 4
      fi
    done
  } | sort -u
}
has_other_networks() {
  for other in /etc/cni/net.d/*.conf /etc/cni/net.d/*.conflist; do
    if [ -e "$other" ] && ! existed "$other" && ! is_pod_network_file "$other"; then return 0; fi
  done
  return 1
}
# Pod networks replace single plugins, but hardly this one. So the owner has installed another release of them all.
has_own_plugins() { is_kept /opt/cni/bin/bridge && ! is_as_left /opt/cni/bin/bridge; }
