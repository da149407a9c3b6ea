## Each function "our_…" lists a kind of the cluster's network objects. $pod_links is a regular expression for the interfaces of pod
## networks, and $work a temporary folder.
## Needs cleaning-functions.sh and pod-network-functions.sh.
## Reads: $before
## Sets: $pod_links $work
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
pod_links='@INTERFACES@'
# shellcheck disable=SC2120 # not every script has a caller with a filter
link_names() { ip -o link show "$@" | sed 's/^[0-9]*: \([^:@]*\).*/\1/'; }
our_links() {
  link_names | grep -E "$pod_links" | while read -r l; do
    # tunl0 belongs to its module, which others can need.
    [ "$l" = tunl0 ] || was "link $l" || echo "$l"
  done
}
our_addresses() {
  ip -o -4 addr show to @PODS@ | while read -r _ device _ address _; do
    if echo "$device" | grep -qE "$pod_links" && ! was "address $device $address"; then echo "$device $address"; fi
  done
}
# Routes to pods use an interface of the pod network, lead to a node, or are Calico's. The panel adds the others.
our_routes() {
  {
    ip route show root @PODS@ | awk -v all=@PODS@ -v nodes=' @NODES@ ' -v bird="$(pgrep -x bird | head -n 1)" \
      -v links=" $(link_names | grep -E "$pod_links" | tr '\n' ' ')" '
      { split("", field); for (i = 1; i < NF; i++) field[$i] = $(i + 1) }
      { is_calico = field["proto"] == "80" || (field["proto"] ~ /^(bird|12)$/ && !bird) }
      { is_to_node = field["via"] && index(nodes, " " field["via"] " ") && $1 != all && field["proto"] !~ /static|dhcp/ }
      is_calico || is_to_node || (field["dev"] && index(links, " " field["dev"] " "))'
    ip route show @VIP@
    { ip route show @SERVICES@; ip route show 169.254.1.1; } | grep -v -e ' via ' -e ' proto ' | grep ' src ' || :
  } 2>/dev/null | sed 's/ *$//' | while read -r r; do was "route -4 $r" || echo "${r% linkdown}"; done
}
# Routes to the virtual IP that the load balancer's route has replaced.
lost_routes() {
  [ -n "$(ip route show @VIP@ 2>/dev/null)" ] || sed -n 's/^route -4 //p' "$before/state" 2>/dev/null | awk '$1 == "@VIP@"'
}
our_sets() {
  ipset list -n 2>/dev/null | grep -E -e '^cali[46][0t-]' \
    -e '^KUBE-(6-)?(LOOP-BACK|CLUSTER-IP|EXTERNAL-IP|LOAD-BALANCER|NODE-PORT|HEALTH-CHECK|IPVS-IPS|SRC-|DST-)' || :
}
# kube-proxy's virtual services have their address on its interface, or are node ports.
our_services() {
  [ -e /proc/net/ip_vs ] && bound=$(ip -o -4 addr show dev kube-ipvs0 2> /dev/null) || return 0
  { echo "$bound"; ipvsadm -Sn 2>/dev/null | grep '^-A' | while read -r line; do was "ipvs $line" || echo "$line"; done; } | awk '
    $1 != "-A" { bound[$4]; next }
    { split($3, s, ":"); if ((s[1] "/32") in bound || (s[2] >= 30000 && s[2] <= 32767)) print $2, $3 }'
}
. packet-rules-functions.sh
