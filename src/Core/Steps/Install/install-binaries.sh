@UNIT_FUNCTIONS@
. keep-function.sh
. install-program-function.sh
. other-networks-function.sh
@MISSING_PLUGINS@
keep /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf \
  /etc/systemd/system/kubelet.service.d/containerd.conf
cd @BIN@
for f in *; do
  ## Sealos's installer, and the script that its unit runs before kubelet.
  case "$f" in sealos | kubelet-pre-start.sh) continue ;; esac
  install_program "$f" /usr/bin/
done
plugins=$(missing_plugins)
if [ "$plugins" ]; then
  rm -rf ../plugins
  mkdir ../plugins
  echo "$plugins" | tar -C ../plugins --no-same-owner -xzf @RUNTIME_ARCHIVE@ -T -
  for f in ../plugins/opt/cni/bin/*; do install_program "$f" /opt/cni/bin/; done
  rm -rf ../plugins
fi
for n in $(other_networks); do
  keep "$n"
  rm -f "$n"
done
mkdir -p /etc/systemd/system/kubelet.service.d /etc/cni/net.d /etc/kubernetes/manifests
# If the owner has a link there, such as that of a masked unit, its target must not change.
rm -f /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
unit > /etc/systemd/system/kubelet.service
drop_in > /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
mkdir -p /usr/local/lib/clusterpanel
network > /usr/local/lib/clusterpanel/node-network.new
chmod 755 /usr/local/lib/clusterpanel/node-network.new
mv -f /usr/local/lib/clusterpanel/node-network.new /usr/local/lib/clusterpanel/node-network
. sealos-flags-function.sh
if has_sealos_flags; then rm -f /etc/systemd/system/kubelet.service.d/containerd.conf; fi
systemctl daemon-reload
# Unlike enable, reenable replaces a link that has lost its target.
systemctl reenable -q kubelet
