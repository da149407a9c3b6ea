## Restarts kubelet whenever it rejects etcd's pod. $watcher is the ID of the process that does so in the background.
## Sets: $watcher
since=$(date +%s)
watch_etcd() {
  while sleep 2 >/dev/null 2>&1; do
    if journalctl -u kubelet --since "@$since" --no-pager -q 2>/dev/null | grep -q 'Failed to admit pod etcd-@NODE@_kube-system'; then
      echo "kubelet rejected etcd's static pod because it had not read the disk size yet; restarting kubelet"
      since=$(($(date +%s) + 1))
      systemctl restart kubelet
    fi
  done
}
watch_etcd &
watcher=$!
