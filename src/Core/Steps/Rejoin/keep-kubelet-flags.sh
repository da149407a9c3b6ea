. delete-functions.sh
. put-aside-functions.sh
. kubelet-accepts-function.sh
flags=/var/lib/clusterpanel/kubelet-flags drop_in=/etc/systemd/system/kubelet.service.d/20-clusterpanel-flags.conf
touch $flags
: > $flags.new
rejected=''
# A flag can be the very damage.
error=$(journalctl -u kubelet -n 30 -o cat --no-pager 2> /dev/null | grep -E 'command failed|Failed to run kubelet|^F[0-9]{4} ' | tail -n 1)
is_accepted() {
  case $error in *"${1%%=*}"*) return 1 ;; *"${1#*=}"*) case $1 in *=*/*) return 1 ;; esac ;; esac
  kubelet_accepts kubelet --container-runtime-endpoint=unix:///none "$1"
}
while IFS= read -r flag; do
  case ${flag%%=*} in
    # kubeadm and the panel write these.
    --bootstrap-kubeconfig | --kubeconfig | --config | --hostname-override | --node-ip | --cgroup-driver | --network-plugin) continue ;;
    --container-runtime | --container-runtime-endpoint | --pod-infra-container-image) continue ;;
  esac
  if is_accepted "$flag"; then
    printf '%s\n' "$flag" >> $flags.new
    echo "kubelet keeps ${flag%%=*}"
  else
    rejected=yes
    echo "this kubelet rejects ${flag%%=*}"
  fi
done < $flags
[ -z "$rejected" ] || copy_aside $flags /var/lib/kubelet-flags
mv -f $flags.new $flags
if [ -s $flags ]; then
  # kubeadm writes its file and starts kubelet in one go, and some flags count only when the Node registers.
  printf '[Service]\nExecStartPre=-/bin/sh /usr/local/lib/clusterpanel/kubelet-flags\n' > $drop_in
  cat > /usr/local/lib/clusterpanel/kubelet-flags <<'SCRIPT'
. merge-kubelet-flags.sh
SCRIPT
  systemctl daemon-reload
fi
