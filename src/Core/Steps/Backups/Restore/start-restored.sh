. move-manifests-function.sh
data=/var/lib/etcd
if [ -e @WORK@/data/member ] && [ ! -e "$data/member" ]; then mv @WORK@/data/member "$data/member"; fi
if [ -e @WORK@/data/member ] || [ ! -e "$data/member" ]; then
  echo "$data has changed since the control plane was stopped: start the restore again" >&2
  exit 1
fi
rm -rf @WORK@
# kubelet would keep pods that the restored data does not have. It also forgets how long it wanted to wait before a restart.
if [ -e "$aside/etcd.yaml" ]; then systemctl restart kubelet; fi
move_manifests "$aside" /etc/kubernetes/manifests
rm -rf "$aside"
