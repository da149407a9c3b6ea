## The panel's edits of local-path. They are made on the master, because they depend on the cluster and not on the package.
## "with_volume_folder FILE" copies the manifest with the cluster's folder for volumes, and prints the path of the copy.
with_volume_folder() {
  sed 's,"/opt/local-path-provisioner","@FOLDER@",' "$1" > "$1.adapted"
  echo "$1.adapted"
}
## An annotation that the owner has given another value stays.
annotate_storage_class() {
  row='{.metadata.name}|{.metadata.annotations.storageclass\.kubernetes\.io/is-default-class}'
  row=$row'|{.metadata.annotations.storageclass\.beta\.kubernetes\.io/is-default-class}|{.metadata.annotations.defaultVolumeType}'
  classes=$(@KUBECTL@ get storageclasses -o "jsonpath={range .items[*]}$row{\"\\n\"}{end}")
  own=$(echo "$classes" | grep '^local-path|') || return 0
  set --
  [ "${own##*|}" ] || set -- defaultVolumeType=local
  if [ "${own%|*}" = 'local-path||' ] && ! echo "$classes" | grep -q '|true|'; then
    set -- "$@" storageclass.kubernetes.io/is-default-class=true
  fi
  [ $# = 0 ] || @KUBECTL@ annotate storageclass local-path "$@"
}
