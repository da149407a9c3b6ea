## Ends the script with "damaged" unless the node's proxy is as a change of the panel has left it.
. as-left-functions.sh
damaged() { echo damaged; exit 0; }
own=/etc/systemd/system/@RUNTIME@.service.d/clusterpanel-proxy
[ ! -e /var/lib/clusterpanel/proxy-needs-restart ] || damaged
if [ -e $own.env ] || [ -e $own.conf ]; then
  for part in $own.env $own.conf; do { [ -e "$part" ] && is_as_left "$part"; } || damaged; done
else
  # The node has never had a proxy, so no change has removed one.
  grep -qsxF $own.env /var/lib/clusterpanel/before/kept || damaged
fi
