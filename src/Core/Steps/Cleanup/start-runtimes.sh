## Not in the background, because the mount covers the folder of such a command.
if [ -e /usr/local/lib/clusterpanel/mount-data ]; then
  sh /usr/local/lib/clusterpanel/mount-data || :
elif data=$(cat /var/lib/clusterpanel/data-directory 2> /dev/null) && [ -e "$data/clusterpanel/clusterpanel/before/done" ]; then
  # The host has restarted after an earlier attempt removed that script.
  [ -e /var/lib/clusterpanel/before/done ] || mount --bind "$data/clusterpanel/clusterpanel" /var/lib/clusterpanel
fi
. restart-runtime-function.sh
for runtime in containerd docker; do
  [ -e /var/lib/clusterpanel/installed/$runtime ] || { [ $runtime = @RUNTIME@ ] && [ -e /etc/kubernetes/kubelet.conf ]; } || continue
  # An earlier attempt has stopped it for good.
  [ ! -e /var/lib/clusterpanel/installed/$runtime.asked ] || continue
  client=docker
  [ $runtime = docker ] || client=ctr
  if systemctl is-active -q $runtime && timeout 30 $client version > /dev/null 2>&1; then continue; fi
  systemctl reset-failed $runtime 2> /dev/null || :
  restart_runtime $runtime || echo "$runtime does not start" >&2
done
