. stop-sharing-function.sh
stop_sharing @NAME@
rm -f /etc/systemd/system/clusterpanel-@NAME@.service /usr/local/lib/clusterpanel/@NAME@
systemctl daemon-reload
if [ ! -e /usr/local/lib/clusterpanel/floating-ip ] && [ ! -e /usr/local/lib/clusterpanel/gateway-ip ]; then
  rm -f /usr/local/lib/clusterpanel/keepalived*
fi
rm -f /etc/clusterpanel/@NAME@.conf
