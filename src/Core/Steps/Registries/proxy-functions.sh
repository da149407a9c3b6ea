## "variables" and "drop_in" print the two files that give the unit $runtime the proxy $url. The names of both begin with $file. The file
## $pending exists until the runtime has restarted.
## Standard input has the proxy's URL with its login, or an empty line for no proxy.
## Sets: $file $pending $runtime $url
read -r url
runtime=@RUNTIME@
file=/etc/systemd/system/$runtime.service.d/clusterpanel-proxy
pending=/var/lib/clusterpanel/proxy-needs-restart
# Every user can read a unit's Environment, but not this file.
variables() {
  [ "$url" ] || return 0
  # With the node's network, in which the other nodes usually are.
  direct="@NO_PROXY@$(ip -4 route show proto kernel src @ADDRESS@ | awk '$1 ~ "/" { printf ",%s", $1; exit }')"
  for name in HTTP_PROXY HTTPS_PROXY http_proxy https_proxy; do echo "$name=$url"; done
  for name in NO_PROXY no_proxy; do echo "$name=$direct"; done
}
drop_in() { [ -z "$url" ] || printf '[Service]\nEnvironmentFile=%s\n' "$file.env"; }
