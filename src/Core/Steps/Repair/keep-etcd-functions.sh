## "keep_etcd" moves etcd's data to a folder with the date in its name. "require_room" first exits if the data would not fit there.
# From the data directory's own path, the move is a renaming. From the bind mount it would be a copy.
from=@FROM@
[ -d "$from/member" ] || from=/var/lib/etcd
kept=@KEPT@
mount_of() { findmnt -n -o TARGET -T "$1/" | tail -n 1; }
## Prints the free and the needed MiB, if a copy would not fit.
lacking_room() {
  [ -d "$from/member" ] && [ "$(mount_of "$from")" != "$(mount_of "${kept%/*}")" ] || return 0
  free=$(df -Pk "${kept%/*}/" | awk 'NR == 2 { print int($4 / 1024) }')
  # Until it stops, etcd can begin another log of 64 MB.
  needed=$(du -sk "$from/member" | awk '{ print int($1 / 1024) + 100 }')
  [ "$free" -ge "$needed" ] || echo "$free $needed"
}
require_room() { [ -z "$(lacking_room)" ] || { echo "${kept%/*} has too little free space for etcd's data" >&2; exit 1; }; }
keep_etcd() {
  [ -e "$from/member" ] || return 0
  old=$kept-$(date -u +%Y%m%d-%H%M%S)
  mkdir -m 700 "$old"
  mv "$from/member" "$old/member"
  sync
  echo "etcd's previous data is kept in $old."
}
