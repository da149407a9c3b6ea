. cgroup-driver-function.sh
. restart-runtime-function.sh
file=/etc/containerd/config.toml
before=/etc/containerd/before-clusterpanel
if [ ! -d "$before" ]; then
  mkdir -p "$before"
  if [ -e "$file" ]; then cp -a "$file" "$before/"; fi
  systemctl is-enabled -q containerd || : > "$before/disabled"
  systemctl is-active -q containerd || : > "$before/stopped"
fi
. adapt-containerd.sh
mv -f "$file.new" "$file"
systemctl enable -q containerd
restart_runtime containerd
