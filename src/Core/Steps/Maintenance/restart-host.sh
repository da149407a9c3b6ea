read -r deployment
read -r boot < /proc/sys/kernel/random/boot_id
@HAND_OVER@
echo "$deployment $boot" > /var/lib/clusterpanel/restart.new
mv -f /var/lib/clusterpanel/restart.new /var/lib/clusterpanel/restart
sync
# Later, so that the panel learns that this command has succeeded. If it fails, no restart must be expected.
systemd-run --quiet /bin/sh -c 'sleep 3; systemctl reboot' 9>&- || { rm -f /var/lib/clusterpanel/restart; exit 1; }
