# shellcheck shell=bash
# One private bridge, and for every host a cable (veth pair) and a network namespace.

# The first three numbers of the addresses, stored in a file from the first `up` to `purge`
net() {
  if [ -s "$LAB_DIR/net" ]; then cat "$LAB_DIR/net"; else echo "${CLUSTERPANEL_LAB_NET:-10.203.0}"; fi
}
valid_net() { [[ $1 =~ ^[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}$ ]]; }

# hosts h1… at .11…, guests g1… at .101…
addr() {
  case $1 in
    h*) echo "$(net).$((10 + ${1#h}))" ;;
    g*) echo "$(net).$((100 + ${1#g}))" ;;
  esac
}
OUTSIDE=200 # where `outside` runs its command

# KIND NUMBER: the same at every boot, like that of a network card
mac() { printf '52:54:00:%02x:%02x:%02x' $((10#${ID#lab} % 256)) "$1" "$2"; }

bridge_up() {
  [ -d "/sys/class/net/$ID" ] && return
  ! ip -br addr | grep -qF " $(net).1/" || die "$(net).1 is taken already (by another lab?); use up N --net A.B.C"
  mkdir -p "$LAB_DIR"
  net > "$LAB_DIR/net.new"
  mv "$LAB_DIR/net.new" "$LAB_DIR/net"
  # has its own address: otherwise it would use one of a cable, and change it whenever a host comes or goes
  ip link add "$ID" address "$(mac 0 1)" type bridge 2> /dev/null || [ -d "/sys/class/net/$ID" ] # another call has just created it
  ip addr replace "$(net).1/24" dev "$ID"
  ip link set "$ID" up
  # Docker drops what the machine forwards, and with br_netfilter that includes the packets between hosts.
  [[ $(iptables -w -S FORWARD 2> /dev/null) != '-P FORWARD DROP'* ]] || bridge_rule -C 2> /dev/null || bridge_rule -I
}
bridge_rule() { iptables -w "$1" FORWARD -i "$ID" -o "$ID" -j ACCEPT; }
bridge_down() { # unless a host or a guest is still connected
  if [ -d "/sys/class/net/$ID" ]; then
    [ -z "$(ls "/sys/class/net/$ID/brif")" ] || return 0
    ip link del "$ID"
    bridge_rule -D 2> /dev/null || :
  fi
  [ -n "$(ls "$HOSTS" 2> /dev/null)" ] || rm -f "$LAB_DIR/net"
}

# NAME ADDRESS NUMBER: creates a namespace with eth0 on the bridge. It is new at every boot, because links, routes and rules of a host do
# not survive a power cycle on a real server either.
plug_in() {
  local name=$ID-$1 address=$2 number=$3
  unplug "$1"
  ip netns add "$name"
  ip link add "$name" type veth peer name eth0 address "$(mac 1 "$number")" netns "$name"
  ip link set "$name" master "$ID" up
  ip -n "$name" link set lo up
  ip -n "$name" addr add "$address/24" brd + dev eth0
  ip -n "$name" link set eth0 up
}
unplug() {
  ip link del "$ID-$1" 2> /dev/null || true
  ip netns del "$ID-$1" 2> /dev/null || true
}

slow_link() { # HOST MBITS|off
  [[ $2 =~ ^([1-9][0-9]{0,3}|off)$ ]] || die "slow NAME MBITS, from 1 to 9999 or off, not '$2'"
  [ -d "/sys/class/net/$ID-$1" ] || die "$1 does not run"
  if [ "$2" = off ]; then
    tc qdisc del dev "$ID-$1" root 2> /dev/null || true
    echo "$1 has its full speed"
  else
    tc qdisc replace dev "$ID-$1" root tbf rate "$2mbit" burst 128kb latency 100ms
    echo "$1 receives $2 Mbit/s"
  fi
}

net_up() { # HOST
  plug_in "$1" "$(addr "$1")" $((10 + ${1#h}))
  ip -n "$ID-$1" route add default via "$(net).1" # leads nowhere, but kubeadm needs one to determine its own address
}

# COMMAND…: runs it as on another computer of that network, an operator's laptop, without access to a host's processes, files and names.
outside() {
  local name=$ID-out child code=0
  [ -d "/sys/class/net/$ID" ] || die "no lab is up"
  # Callers share the one computer. The first starts it and the last ends it, under lock 7. Each holds lock 6 while it uses it.
  exec 7> "$LAB_DIR/.outside.lock" 6> "$LAB_DIR/.outside.users"
  flock 7
  trap 'flock 7; ! flock -n 6 || outside_end' EXIT
  if flock -n 6; then
    outside_end # removes what a killed command has left
    plug_in out "$(net).$OUTSIDE" "$OUTSIDE"
    printf '127.0.0.1 localhost\n::1 localhost\n' > "$LAB_DIR/.outside.hosts"
  fi
  flock -s 6
  flock -u 7
  # in the background, so that a signal to this shell takes effect at once
  # shellcheck disable=SC2016  # to be expanded in there
  setpriv --pdeathsig KILL nsenter --net="/run/netns/$name" unshare --mount \
    bash -c 'mount --bind "$1" /etc/hosts; shift; exec "$@"' outside "$LAB_DIR/.outside.hosts" "$@" <&0 6>&- 7>&- &
  child=$!
  trap 'kill -TERM $child 2> /dev/null' INT TERM HUP
  wait "$child" || code=$?
  ! kill -0 "$child" 2> /dev/null || wait "$child" || code=$?
  exit "$code"
}
outside_end() {
  local pids
  pids=$(ip netns pids "$ID-out" 2> /dev/null) || true
  # shellcheck disable=SC2086  # a list
  [ -z "$pids" ] || kill -KILL $pids 2> /dev/null || true
  unplug out
  rm -f "$LAB_DIR/.outside.hosts"
}
