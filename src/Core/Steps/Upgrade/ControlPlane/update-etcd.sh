. edit-etcd-functions.sh
. etcd-update-functions.sh
. within-function.sh
. forget-unfinished-settings.sh
grep -q 'image: .*etcd[:@]' "$manifest" || { echo "$manifest names no image of etcd" >&2; exit 1; }
# A member that lacks only the flag keeps its image, which can be newer than the package's.
[ "$(running_patch)" != enough ] || image=$(sed -n 's/^ *image: *\(.*etcd[:@].*\)/\1/p' "$manifest")
export image flag
edit='
  ENVIRON["flag"] != "" && /^ *- --snapshot-count=/ { next }
  { sub(/image: .*etcd[:@].*/, "image: " ENVIRON["image"]); print }
  ENVIRON["flag"] != "" && /^ *- --data-dir=/ { sub(/--data-dir=.*/, ENVIRON["flag"]); print }'
if has_begun && within 90 is_updated; then
  forget_previous
elif ! edit_etcd "$edit" is_updated; then
  echo "$image did not become a healthy etcd @MINOR@.@PATCH@ or later, so this master is back at its previous manifest" >&2
  exit 1
fi
# kubeadm would take a late report of this pod for that of its own.
is_reported() {
  if @KUBECTL@ -n kube-system get pod etcd-@NODE@ -o 'jsonpath={.spec.containers[*].image}' | grep -qF "$image"; then return; fi
. refresh-pod-status.sh
  return 1
}
within 120 is_reported 2>/dev/null || echo "kubelet has not reported the new pod yet"
echo "etcd runs $image"
