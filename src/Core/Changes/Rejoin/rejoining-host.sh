. environment.sh
. read-containerd-function.sh
[ ! -e /var/lib/clusterpanel/installed/docker ] || echo "ours dockerd"
[ ! -e /var/lib/clusterpanel/installed/containerd ] || echo "ours containerd"
## Prints containerd's state as it will be after the cleaning, which starts a stopped containerd and deletes kubelet.conf.
if command -v containerd > /dev/null; then
  whose=ours
  read_containerd
  if [ "$unfit" = stopped ]; then
    read_containerd_settings
    containerd config dump > /dev/null 2>&1 || unfit="with invalid settings"
    systemctl cat containerd > /dev/null 2>&1 || unfit="without a unit"
  elif [ -z "$unfit" ] && [ ! -e /var/lib/clusterpanel/installed/containerd ] && has_new_settings; then
    unfit="not restarted since its settings changed"
  fi
  echo "containerd ${unfit:-$driver}"
fi
directory='@DIRECTORY@'
# shellcheck disable=SC3013 # dash has -ef
if [ "$directory" ] && [ ! /var/lib/kubelet -ef "$directory/clusterpanel/kubelet" ]; then
  echo "data unused"
  [ -d "$directory/clusterpanel/kubelet" ] || findmnt "$directory" > /dev/null || echo "data unmounted"
fi
