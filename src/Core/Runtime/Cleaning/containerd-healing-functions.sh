## What heal-runtime.sh needs to know about containerd. $setting_files lists the paths of its settings.
## Sets: $setting_files
setting_files='/etc/containerd/config.toml /etc/systemd/system/containerd.service /etc/crictl.yaml'
# A restart ends no container, and shows whether the settings in the files work.
needs_restart() { :; }
runs_container() {
  dump=$(containerd config dump | tr -d "\"'")
  # ctr does not read the settings for pods.
  binary=$(echo "$dump" | awk '$1 == "default_runtime_name" { name = $3 } /^ *\[/ { table = $1 }
    $1 == "BinaryName" && index(table, ".runtimes." name ".options]") { print $3 }')
  command -v "${binary:-runc}" > /dev/null || { echo "${binary:-runc} is missing"; return 1; }
  snapshotter=$(echo "$dump" | awk '$1 == "snapshotter" && $3 { print $3; exit }')
  images=$(timeout 60 ctr -n k8s.io images ls -q) || return
  echo "$images" | grep -qxF "$1" || return 0
  CONTAINERD_SNAPSHOTTER=${snapshotter:-overlayfs} timeout 120 ctr -n k8s.io run --rm "$1" "clusterpanel-$(date +%s)" /pause -v
}
# With their IDs, which would keep the layers, unless the owner has given an image another name.
remove_images() {
  ctr -n k8s.io images ls | awk -v names=" $* " '
    index(names, " " $1 " ") { print $1; ours[$3]; next }
    $1 ~ /^sha256:/ { id[$1] = $3; next }
    { named[$3] }
    END { for (i in id) if ((id[i] in ours) && !(id[i] in named)) print i }' | xargs -r ctr -n k8s.io images rm --sync > /dev/null
}
