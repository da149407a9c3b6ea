. restart-runtime-function.sh
before=/etc/containerd/before-clusterpanel
if [ -d "$before" ]; then
  rm -f /etc/containerd/config.toml
  mv "$before/config.toml" /etc/containerd/ 2>/dev/null || :
  if [ -e "$before/stopped" ]; then systemctl stop containerd; else restart_runtime containerd; fi
  if [ -e "$before/disabled" ]; then
    systemctl disable -q containerd
    # The record of the host's state was made after the fix.
    sed -i '/^containerd$/d' /var/lib/clusterpanel/before/units 2>/dev/null || :
  fi
  rm -rf "$before"
fi
