## Removes the programs that the panel has brought for a minimal host, and their drop-ins.
## Needs delete-functions.sh.
for folder in /usr/local/lib/systemd/system/kubelet.service.d /usr/local/lib/systemd/system/containerd.service.d; do
  [ -e $folder/zz-clusterpanel-tools.conf ] || continue
  rm $folder/zz-clusterpanel-tools.conf
  rmdir $folder /usr/local/lib/systemd/system /usr/local/lib/systemd 2> /dev/null || :
  systemctl daemon-reload
done
private=/usr/local/lib/clusterpanel-tools
delete $private $private.new $private.old
