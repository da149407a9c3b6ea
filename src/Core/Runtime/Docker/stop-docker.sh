systemctl stop docker
if [ -e /var/lib/clusterpanel/docker-was-disabled ]; then
  systemctl disable -q docker
  rm -f /var/lib/clusterpanel/docker-was-disabled
  # The record of the host's state was made after the fix.
  sed -i '/^docker$/d' /var/lib/clusterpanel/before/units 2>/dev/null || :
fi
