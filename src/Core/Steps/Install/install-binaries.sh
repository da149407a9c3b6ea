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
  ## The package's copy would come first, and can lack its libraries.
  [ ! -e "/usr/local/lib/clusterpanel-tools/bin/$f" ] || continue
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
. write-kubelet-unit.sh
. sealos-flags-function.sh
if has_sealos_flags; then rm -f /etc/systemd/system/kubelet.service.d/containerd.conf; fi
systemctl daemon-reload
# Unlike enable, reenable replaces a link that has lost its target.
systemctl reenable -q kubelet
