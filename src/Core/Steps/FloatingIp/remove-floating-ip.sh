. stop-sharing-function.sh
stop_sharing @NAME@
# A panel with an older record would otherwise take the missing unit for damage.
if [ -e /etc/clusterpanel/@NAME@.conf ]; then
  mkdir -p /var/lib/clusterpanel/settings
  sed -n 's/^ADDRESS=/released-@NAME@ /p' /etc/clusterpanel/@NAME@.conf > /var/lib/clusterpanel/settings/released-@NAME@
fi
rm -f /etc/systemd/system/clusterpanel-@NAME@.service /usr/local/lib/clusterpanel/@NAME@
systemctl daemon-reload
if [ ! -e /usr/local/lib/clusterpanel/floating-ip ] && [ ! -e /usr/local/lib/clusterpanel/gateway-ip ]; then
  rm -f /usr/local/lib/clusterpanel/keepalived*
fi
rm -f /etc/clusterpanel/@NAME@.conf
