. keep-function.sh
. within-function.sh
mkdir -p /var/lib/clusterpanel/installed /etc/cni/net.d
# Docker from a distribution's packages has a containerd with a unit. Docker from an archive starts one that only it can use.
if [ -e @MARK@ ] || ! systemctl cat containerd > /dev/null 2>&1; then
@INSTALL@
  systemctl daemon-reload
  systemctl enable -q containerd
  systemctl restart containerd
else
  # Cleaning the host runs this script, like those that undo the fixes of preflight.
  mkdir -p /var/lib/clusterpanel/fixes
  cat > /var/lib/clusterpanel/fixes/containerd <<'UNDO'
@UNDO@
UNDO
  # The way back restores the file as it is now, unless a fix of preflight has kept an earlier one.
  if [ -d /etc/containerd/before-clusterpanel ]; then will_edit /etc/containerd/config.toml; else will_write /etc/containerd/config.toml; fi
@RECONFIGURE@
fi
@UNPACK_CRICTL@
if ! command -v crictl > /dev/null; then
  keep /usr/bin/crictl
  install -m 755 @BIN@/crictl /usr/bin/.crictl.clusterpanel
  mv -f /usr/bin/.crictl.clusterpanel /usr/bin/crictl
fi
if ! grep -qs containerd.sock /etc/crictl.yaml; then
  keep /etc/crictl.yaml
  rm -f /etc/crictl.yaml
  echo 'runtime-endpoint: unix:///run/containerd/containerd.sock' > /etc/crictl.yaml
fi
within 60 crictl ps -q > /dev/null
