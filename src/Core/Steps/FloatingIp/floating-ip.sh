#!/bin/sh
# Runs keepalived for an address that nodes share. Part of ClusterPanel; do not edit.
. environment.sh
name=${0##*/}
# shellcheck source=/dev/null
. "/etc/clusterpanel/$name.conf"
run=/run/clusterpanel-$name

configure() {
  device=$(ip -o -4 addr show to "$OWN" | awk '{ print $2; exit }')
  [ "$device" ] || { echo "this host does not have the address $OWN" >&2; exit 1; }
  # ufw has no rules for VRRP.
  if [ -e /etc/clusterpanel/accept-vrrp ]; then
    set -- INPUT -p 112 -m comment --comment clusterpanel -j ACCEPT
    timeout 20 iptables -w -C "$@" 2> /dev/null || timeout 20 iptables -w -A "$@"
  fi
  # keepalived runs without the check if a folder in the shell's path is a link, and with this option also if others can write to one.
  bin=$(readlink -f /bin) security=enable_script_security
  [ -z "$(find -L / /usr "$bin" "$bin/sh" -maxdepth 0 \( ! -user root -o -perm /022 \))" ] || security=
  # Without a peer, it would use multicast.
  cat > "$run/keepalived.conf" <<CONF
global_defs {
  vrrp_version 3
  script_user root
  $security
  max_auto_priority -1
}
vrrp_script readyz {
  script "$bin/sh $0 check"
  interval 1
  timeout 15
  init_fail
}
vrrp_instance $name {
  state BACKUP
  nopreempt
  interface $device
  virtual_router_id $ROUTER_ID
  priority $PRIORITY
  advert_int 0.5
  garp_master_delay 1
  garp_master_refresh 30
  unicast_src_ip $OWN
  track_src_ip
  unicast_peer {
$(echo "${PEERS:-127.0.0.1}" | tr ' ' '\n')
  }
  virtual_ipaddress {
    $ADDRESS/32
  }
  track_script {
    readyz
  }
}
CONF
}

# is_ready NODE SECONDS. curl 7.29 knows only whole seconds.
is_ready() {
  if [ "$name" = gateway-ip ]; then
    timeout "$2" curl -sf -o /dev/null --noproxy '*' "http://$1:$PORT/ping"
    return
  fi
  # An API server that refuses the request works.
  client=/etc/kubernetes/pki/apiserver-kubelet-client
  case $(timeout "$2" curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt \
    --cert $client.crt --key $client.key "https://$1:$PORT/readyz") in
    200 | 401 | 403 | 429) ;;
    *) return 1 ;;
  esac
}
another_is_ready() { for peer in $PEERS; do { is_ready "$peer" 0.8 && echo yes; } & done | grep -q yes; }

# A move breaks every open connection. So requests get half a second to end, and new clients wait: they ask again after a second.
syn_rule() { timeout 2 iptables -w "$1" INPUT -d "$ADDRESS" -p tcp --syn -m comment --comment clusterpanel -j DROP; }
hold_back_clients() {
  [ "$(ip -o -4 addr show to "$ADDRESS")" ] && touch "$run/holds-back" && syn_rule -I && sleep 0.5
}
admit_clients() {
  [ -e "$run/holds-back" ] || return 0
  syn_rule -D
  # iptables ends with 1 if the rule is missing. After any other error, the next check tries again.
  [ $? -gt 1 ] || rm "$run/holds-back"
}

# The address leaves soon only for a node that does better. While etcd elects a leader or is slow, no API server does.
check() {
  admit_clients
  is_ready "$OWN" 0.8 && return
  for pause in 0 1; do
    sleep $pause
    if another_is_ready; then
      is_ready "$OWN" 0.8 && return
      # curl ends with 22 if the gateway says that it is ending. That gateway still serves requests.
      [ $? != 22 ] || hold_back_clients
      return 1
    fi
    is_ready "$OWN" 3 && return
  done
  return 1
}

case $1 in
  start)
    configure
    # If one of its processes dies, the unit must end, so that the address is released.
    exec /usr/local/lib/clusterpanel/keepalived --dont-fork --dont-respawn --log-console --no-syslog \
      --use-file "$run/keepalived.conf" --pid "$run/keepalived.pid" --vrrp_pid "$run/vrrp.pid" ;;
  reload) configure && kill -HUP "$2" ;;
  check) check ;;
  release)
    ip -o -4 addr show to "$ADDRESS" | while read -r _ device _; do ip addr del "$ADDRESS/32" dev "$device"; done
    admit_clients ;;
esac
