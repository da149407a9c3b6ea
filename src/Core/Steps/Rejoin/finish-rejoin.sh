## Removes what only a rebuild needs, and brings back the CNI configurations that it has hidden.
## Cleaning runs this script too, in case a rebuild was abandoned.
for hidden in /etc/cni/net.d/*.clusterpanel-hidden; do
  [ ! -e "$hidden" ] || [ -e "${hidden%.*}" ] || mv "$hidden" "${hidden%.*}"
done
rm -f /etc/systemd/system/kubelet.service.d/20-clusterpanel-flags.conf /usr/local/lib/clusterpanel/kubelet-flags \
  /var/lib/clusterpanel/kubelet-flags
systemctl daemon-reload
