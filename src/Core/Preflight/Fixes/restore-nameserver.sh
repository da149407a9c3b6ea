set -e
. resolver-files.sh
if [ -e "$resolved" ]; then
  rm "$resolved"
  rmdir "${resolved%/*}" 2>/dev/null || :
  systemctl try-restart systemd-resolved
fi
if [ -d "$kept" ]; then
  ## A plain file is overwritten, because it can be a mount point.
  if [ -L "$kept/resolv.conf" ] || [ ! -e "$kept/resolv.conf" ] || [ -L /etc/resolv.conf ]; then rm -f /etc/resolv.conf; fi
  if [ -L "$kept/resolv.conf" ] || [ -e "$kept/resolv.conf" ]; then cp -a "$kept/resolv.conf" /etc/resolv.conf; fi
  rm -r "$kept"
fi
if [ -e "$manager" ]; then
  rm "$manager"
  systemctl reload NetworkManager || :
fi
