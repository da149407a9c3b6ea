. static-pod-functions.sh
. for-master-function.sh
. with-folder-function.sh
. own-kubeadm.sh
staged=/var/lib/clusterpanel/settings/files
components='@COMPONENTS@'
for_master "$version" "$(cat)" > kubeadm.yaml
echo '@PATCHES_FIELD@' >> kubeadm.yaml
mkdir -p new
phase() { with_folder new "$manifests" "$kubeadm" init phase "$@" --config kubeadm.yaml@PATCHES@; }
{ phase control-plane all && phase etcd local; } > said 2>&1 ||
  { echo "[ERROR kubeadm]: $(grep -v '^To see the stack trace' said | tail -n 1)" >&2; exit @REJECTED@; }
# kubeadm has written the first member of a new etcd: with these flags, a master that loses its data would start a second cluster.
# Before 1.19, it also has no patch for the probes.
awk '
  NR == FNR { if (/^ *- --initial-cluster(-state)?=/) members = members "    - " $2 "\n"; if (/path: .metrics/) relaxed = 1; next }
  /^ *- --initial-cluster=/ && members { printf "%s", members; next }
  relaxed { sub(/path: .health$/, "path: /metrics") }
  { print }' "$manifests/etcd.yaml" new/etcd.yaml > etcd.yaml
cat etcd.yaml > new/etcd.yaml
# An upgrade changes the repository and updates etcd before it comes to this master.
[ "$version" = @VERSION@ ] || for component in $components; do
  image=$(grep -so -m 1 "image: .*/$component:.*" "$manifests/$component.yaml") || continue
  sed -i "s|image: .*/$component:.*|$image|" "new/$component.yaml"
done

# The panel has compared the keys, but only kubeadm knows what a patch removes.
encrypts() { grep -qs '^[^#]*--encryption-provider-config' "$1/kube-apiserver.yaml"; }
if encrypts "$manifests" && ! encrypts new; then
  echo "[ERROR kube-apiserver]: it would lose --encryption-provider-config, which stored data may need" >&2
  exit @REJECTED@
fi
files=$(files_in "$staged" | while read -r file; do cmp -s "$staged$file" "$file" || echo "$file"; done)
mkdir -p "$previous"
chmod 700 "$previous"
# A new file stays when the master goes back: it can have a key.
for file in $files; do
  replace_file "$staged$file" "$previous/written/files$file"
  [ ! -e "$file" ] || { replace_file "$file" "$previous/files$file"; sync; }
  replace_file "$staged$file" "$file"
done
for component in $components; do
  if [ -z "$files" ] && cmp -s "new/$component.yaml" "$manifests/$component.yaml"; then
    echo "$component already has these settings"
    continue
  fi
  replace_pod "$component" "new/$component.yaml" || exit @REJECTED@
done
# An upgrade that has failed must not put back the manifests from before this change.
touch -c /var/lib/clusterpanel/kubeadm/upgrading
forget_previous
rm -rf "$staged"
