## Needs no program that a minimal host lacks.
. environment.sh
. guards-function.sh
. floating-ip-functions.sh
. who-answers-function.sh
address=@ADDRESS@
device=$(ip -o -4 addr show to @OWN@ | awk '{ print $2; exit }')
echo "machine $(uname -m)"
echo "interface $device"
firewalls | sed 's/^/firewall /'
grep -rlsE '^[[:space:]]*virtual_router_id[[:space:]]+@ROUTER_ID@([^0-9]|$)' /etc/keepalived | sed 's/^/router-id /'
if [ "$(shared_address @NAME@)" = $address ]; then
  echo "ours yes"
  ! systemctl is-active -q clusterpanel-@NAME@ || echo "runs yes"
fi
subnet=$(ip -4 route show match $address dev "$device" scope link | awk '$1 ~ /\// { print $1; exit }')
case $(ip route get $address 2> /dev/null) in
  broadcast*) ;;
  local*) echo "subnet $subnet"; echo "used $(uname -n)" ;;
  *)
    [ "$subnet" ] || exit 0
    echo "subnet $subnet"
    who_answers $address @OWN@ | sed 's/^/used /' ;;
esac
