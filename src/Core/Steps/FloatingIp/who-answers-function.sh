## "who_answers ADDRESS OWN" asks the network of this host's address OWN who has ADDRESS, which no firewall hides. If another machine
## answers, the function prints that machine's MAC address, and its own IP address if this host knows one. The function needs no program
## that a minimal host lacks.
who_answers() (
  device=$(ip -o -4 addr show to "$2" | awk '{ print $2; exit }') nobody=ff:ff:ff:ff:ff:ff
  answer() { ip neigh show to "$1" dev "$device" | sed -n "/$nobody/d; s/.* lladdr \([^ ]*\).*/\1/p"; }
  [ "$device" ] || exit 0
  if [ "$(ip -o -4 addr show to "$1")" ]; then
    # The kernel sends no packet to an address of its own, but it checks a doubtful neighbor. It accepts the answer after one second.
    ip neigh replace "$1" lladdr $nobody nud probe dev "$device" || exit 0
    sleep 1.3
  else
    # Any packet makes the kernel ask. Its cache can be hours old.
    ip neigh flush to "$1" > /dev/null 2>&1
    bash -c "echo > /dev/udp/$1/9" 2> /dev/null || ping -n -c 1 -w 1 "$1" > /dev/null 2>&1
    [ "$(answer "$1")" ] || sleep 1.2
  fi
  mac=$(answer "$1")
  # Another interface of this host can answer too, and a switch can answer in its name.
  if [ -z "$mac" ] || grep -qsx "$mac" /sys/class/net/*/address; then exit 0; fi
  echo "$mac $(ip -4 neigh show dev "$device" | awk -v mac="$mac" -v asked="$1" '$3 == mac && $1 != asked { print $1; exit }')"
)
