. stop-floating-ip.sh
rm -f /etc/systemd/system/clusterpanel-floating-ip.service /usr/local/lib/clusterpanel/floating-ip /usr/local/lib/clusterpanel/keepalived*
systemctl daemon-reload
rm -f /etc/clusterpanel/floating-ip.conf
