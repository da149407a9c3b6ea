# shellcheck shell=bash
# Network objects go by the pod network's interfaces and exact names. The Pod CIDR is 100.64.0.0/10, and 10.0.0.12 is a node.
with_packet_tools
add_link() { # NAME ADDRESS
  needs ip link add "$1" up type veth peer name "veth$1"
  ip link set "veth$1" up
  ip address add "$2" dev "$1"
}
network() { ip -o -4 address; ip route | sed 's/linkdown //'; }
add_pod_network() {
  add_link cni0 100.64.0.1/24
  ip route add 100.64.1.0/24 via 10.0.0.12
  ip route add blackhole 100.64.2.0/26 proto bird
  ip route add 10.96.0.0/16 dev eth0 src 10.0.0.11
}

Clean_TakenOverHostWithItsLanInThePodCidr_KeepsItsAddressAndRoutes() {
  add_link eth0 10.0.0.11/24
  add_link eth1 100.100.0.11/24
  ip route add default via 100.100.0.1
  network > /tmp/before
  add_pod_network
  take_over
  clean
  network | diff /tmp/before -
}

NodeNetwork_WithoutADefaultRoute_LetsCalicosPodsReachTheirHostUntilCleaning() {
  add_link eth0 10.0.0.11/24
  ip link set lo up
  network > /tmp/before
  join
  needs ip netns add pod
  ip link add cali0123456789a up type veth peer name eth0 netns pod
  echo 1 | tee /proc/sys/net/ipv4/conf/cali0123456789a/{proxy_arp,forwarding}
  echo 0 > /proc/sys/net/ipv4/neigh/cali0123456789a/proxy_delay
  printf '%s\n' 'link set lo up' 'link set eth0 up' 'address add 100.64.0.2/32 dev eth0' 'route add 169.254.1.1 dev eth0' \
    'route add default via 169.254.1.1' | nsenter --net=/run/netns/pod ip -batch -
  ip route add 100.64.0.2 dev cali0123456789a
  host_answers() { [[ $(nsenter --net=/run/netns/pod bash -c ': < /dev/tcp/10.0.0.11/1' 2>&1) = *refused* ]]; }
  not host_answers
  run node-network
  host_answers
  clean
  network | diff /tmp/before -
}

Clean_VpnAddedAfterTheJoin_KeepsItsAddressRoutesAndForwarding() {
  add_link eth0 10.0.0.11/24
  echo 0 > /proc/sys/net/ipv4/ip_forward
  join
  echo 1 > /proc/sys/net/ipv4/ip_forward
  add_link tailscale0 100.101.102.103/32
  add_link cni1 10.88.0.1/16
  ip route add 100.120.0.0/24 dev tailscale0
  ip route add 100.121.0.0/24 via 10.0.0.1
  network > /tmp/before
  add_pod_network
  clean
  network | diff /tmp/before -
  grep -q 1 /proc/sys/net/ipv4/ip_forward
}

container_rules() { # NETWORK CHAIN
  iptables -t nat -N "$2"
  iptables -t nat -A CNI-HOSTPORT-DNAT -m comment --comment "dnat name: \"$1\" id: \"1\"" -j "$2"
}
Clean_RulesAndSetsOfOthers_Stay() {
  join
  needs iptables -t nat -N CNI-HOSTPORT-DNAT
  iptables -t nat -A PREROUTING -j CNI-HOSTPORT-DNAT
  container_rules podman CNI-DN-01
  iptables -t nat -N KUBE-ADMINS
  iptables -t nat -A PREROUTING -m comment --comment 'clusterpanel for the office' -j ACCEPT
  iptables -t nat -S > /tmp/before
  container_rules cbr0 CNI-DN-02
  iptables -t nat -N KUBE-SERVICES
  printf '%s\n' california cali40all-hosts-net KUBE-CLUSTER-IP > /tmp/sets
  program ipset 'if [ "$1" = list ]; then cat /tmp/sets; else sed -i "/^$2$/d" /tmp/sets; fi'
  clean
  iptables -t nat -S | diff /tmp/before -
  [ "$(cat /tmp/sets)" = california ]
}
