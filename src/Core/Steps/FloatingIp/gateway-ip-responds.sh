. environment.sh
. floating-ip-functions.sh
responds() { curl -sf -o /dev/null --noproxy '*' --connect-timeout 1 --max-time 5 "http://$1:@PORT@/ping"; }
## A node with a taint runs no gateway, and the others may get the address only after it.
responds 127.0.0.1 || exit 0
gateway_ip=$(shared_address gateway-ip)
responds "$gateway_ip" ||
  { echo "/ping at $gateway_ip fails: $(journalctl -u clusterpanel-gateway-ip -n 1 -o cat --no-pager)"; exit 1; }
