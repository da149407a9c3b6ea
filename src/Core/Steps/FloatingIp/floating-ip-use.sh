## Needs no program that a minimal host lacks.
. environment.sh
. guards-function.sh
. floating-ip-functions.sh
address=@ADDRESS@
device=$(ip -o -4 addr show to @OWN@ | awk '{ print $2; exit }')
echo "interface $device"
firewalls | sed 's/^/firewall /'
grep -rlsE '^[[:space:]]*virtual_router_id[[:space:]]+@ROUTER_ID@([^0-9]|$)' /etc/keepalived | sed 's/^/router-id /'
[ "$(shared_address @NAME@)" != $address ] || echo "ours yes"
subnet=$(ip -4 route show match $address dev "$device" scope link | awk '$1 ~ /\// { print $1; exit }')
case $(ip route get $address 2> /dev/null) in
  broadcast*) ;;
  local*) echo "subnet $subnet"; echo "used $(uname -n)" ;;
  *)
    [ "$subnet" ] || exit 0
    echo "subnet $subnet"
    # Any packet makes the kernel ask who has the address, which no firewall hides. Its cache can be hours old.
    ip neigh flush to $address > /dev/null 2>&1
    bash -c "echo > /dev/udp/$address/9" 2> /dev/null || ping -n -c 1 -w 1 $address > /dev/null 2>&1
    sleep 1.2
    ip neigh show to $address | sed -n 's/.* lladdr \([^ ]*\).*/used \1/p' ;;
esac
