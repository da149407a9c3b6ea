read -r wanted path
staged=
if [ -e "$path" ]; then
  copy=/etc/kubernetes/${path##*/}.before-repair-$(date -u +%Y%m%d-%H%M%S)
  # It can contain a key, so cleaning the host deletes it.
  mkdir -p /var/lib/clusterpanel/settings
  echo "$copy" >> /var/lib/clusterpanel/settings/made
  cp -p "$path" "$copy"
  echo "The previous file is kept in $copy."
fi
. write-wanted-file.sh
# After several crashes of a static pod, kubelet waits for minutes unless it restarts.
pgrep -f '^kube-apiserver' > /dev/null || systemctl restart kubelet
