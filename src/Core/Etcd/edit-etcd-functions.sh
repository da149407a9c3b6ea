## "edit_etcd PROGRAM [CHECK]" restarts etcd with its manifest as an awk program prints it, or rolls back and fails.
## $manifest is the path of etcd's manifest.
## Sets: $manifest
. static-pod-functions.sh
# Apart from a change of settings, which can be unfinished.
previous=/var/lib/clusterpanel/settings/previous-etcd
manifest=$manifests/etcd.yaml
edit_etcd() {
  mkdir -p /var/lib/clusterpanel/settings
  cd /var/lib/clusterpanel/settings || return
  cp -p "$manifest" etcd.yaml && awk "$1" "$manifest" > etcd.yaml || return
  shift
  replace_pod etcd etcd.yaml "$@" && forget_previous
}
