. cgroup-driver-function.sh
. pause-image-function.sh
. sandbox-image-function.sh
file=/etc/containerd/config.toml
if [ -e "$file" ]; then
  copy=/etc/containerd-before-repair-$(date -u +%Y%m%d-%H%M%S).toml
  cp -p "$file" "$copy"
  echo "The previous settings are kept in $copy."
fi
. as-left-functions.sh
trap note_sums EXIT
will_edit "$file"
. adapt-containerd.sh
mv -f "$file.new" "$file"
# Without internet, containerd cannot pull its default pause image.
images=$(ctr -n k8s.io images list -q | grep '/pause:' | sort -V) || images=
if [ "$images" ] && ! echo "$images" | grep -qxF "$(sandbox)"; then
  cp -p "$file" "$file.new"
  with_pause_image < "$file" | sed "s#PAUSE_IMAGE#$(echo "$images" | tail -n 1)#" > "$file.new"
  mv -f "$file.new" "$file"
fi
systemctl restart containerd
systemctl restart kubelet
