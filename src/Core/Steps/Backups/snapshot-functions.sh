## Needs the runtime's sandbox, and the snapshot as $work/etcd.db. Sets $tool, the program that restores, and $options, its help.
## "restore_snapshot OPTION…" writes the data to $work/data. $size is the snapshot's, and the sandbox gets $image and $memory.
## Reads: $work
## Sets: $image $memory $options $size $tool
for manifest in /var/lib/clusterpanel/restore/etcd.yaml /etc/kubernetes/manifests/etcd.yaml; do
  [ ! -e "$manifest" ] || image=$(sed -n "s/^ *-\{0,1\} *image: *[\"']\{0,1\}\([^\"' ]*\).*/\1/p" "$manifest" | head -n 1)
done
[ "${image:-}" ] || { echo "this host has no manifest that names etcd's image" >&2; exit 1; }
size=$(wc -c < "$work/etcd.db")
memory=$((size + 512 * 1024 * 1024))
export memory
end_sandbox
rm -rf "$work/data"
# Images before etcd 3.5, and some of 3.5, have no etcdutl.
tool=etcdutl
options=$(sandbox etcdutl snapshot restore --help 2>&1) || {
  tool=etcdctl
  end_sandbox
  options=$(sandbox etcdctl snapshot restore --help 2>&1) || { printf '%s\n' "$options" >&2; exit 1; }
}
# This checks the snapshot's own SHA-256.
restore_snapshot() {
  sandbox "$tool" snapshot restore /work/etcd.db --data-dir /work/data "$@" > "$work/log" 2>&1 || { tail -n 5 "$work/log" >&2; exit 1; }
}
