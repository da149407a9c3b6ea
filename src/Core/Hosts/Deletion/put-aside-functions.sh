## Keeps what is in the way, and lists it for KeptFiles.cs. Needs delete-functions.sh.
## Reads: $resolved
## Sets: $place
##
aside=clusterpanel-kept/$(date -u +%Y%m%d-%H%M%S)
## "report_kept KIND PATH". The list consists of links, because they can hold any path.
report_kept() {
  [ -d /var/lib/clusterpanel-kept ] || mkdir -m 700 /var/lib/clusterpanel-kept
  mkdir -p /var/lib/clusterpanel-kept/list
  ln -sfn "$2" "/var/lib/clusterpanel-kept/list/$1-$(printf %s "$2" | sha256sum | cut -c 1-16)"
  cat > /var/lib/clusterpanel-kept/purge <<'PURGE'
. purge-kept.sh
PURGE
}
## "disk_of PATH" sets $disk to the mount that has the path's folder. The root is empty.
disk_of() {
  resolve "$1"
  disk=${resolved%/*}
  while [ "$disk" ] && ! is_mount "$disk"; do disk=${disk%/*}; done
}
## "place_for PATH" sets $place to a free path on the same mount, so that moving needs neither space nor time.
place_for() {
  disk_of /var/lib/
  usual=$disk
  disk_of "$1"
  [ "$disk" != "$usual" ] || disk=/var/lib
  place=$disk/$aside${1%/}
  while [ -e "$place" ] || [ -L "$place" ]; do place=$place~; done
  (umask 077 && mkdir -p "${place%/*}")
}
move_to_place() { case ${1##*/} in clusterpanel-kept | lost+found) ;; *) mv -T "$1" "$place/${1##*/}" ;; esac; }
## "put_aside PATH" moves a file or folder. "put_aside FOLDER/" moves only its content, because it may be a mount or a link.
put_aside() {
  refuse_mounts_at "$1"
  [ -L "$1" ] || [ -e "$1" ] || return 0
  place_for "$1"
  report_kept aside "$place"
  case $1 in
    */) mkdir "$place"; each_in "${1%/}" move_to_place ;;
    *) mv -T "$1" "$place" ;;
  esac
  printf 'set %s aside as %s\n' "$1" "$place"
}
## "copy_aside FILE PATH" keeps a file from the panel's own folder, under the path that it came from.
copy_aside() {
  place_for "$2"
  report_kept aside "$place"
  cp -a "$1" "$place"
}
