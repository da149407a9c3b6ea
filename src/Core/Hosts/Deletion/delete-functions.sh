## The one way to delete folders that others can write to. A path can have any character, so it is an argument, never a line.
## Only /proc/mounts says what is mounted, because a look at the mount of a dead server never returns.
## Sets: $resolved
##
## "resolve PATH" sets $resolved to the path without links, except for its last part. With a slash at its end, that is resolved too.
resolve() {
  resolved=$(readlink -m "${1%/*}/" && echo .) || exit
  resolved=${resolved%?.}
  resolved=${resolved%/}/${1##*/}
}
## "mounts_at PATH" prints the mounts at and below a path, and "mounts_at FOLDER/" only those below, the newest first. The paths are in
## the kernel's notation, which has \040 for a blank and \012 for a line break.
mounts_at() {
  resolve "$1"
  WANTED=$resolved LC_ALL=C awk -F '[ ]' -v exactly="${2:-}" '
    BEGIN { wanted = below = ENVIRON["WANTED"]; sub(/\/?$/, "/", below) }
    {
      parts = split($2, part, "\\")
      point = part[1]
      for (i = 2; i <= parts; i++)
        point = point sprintf("%c", substr(part[i], 1, 1) * 64 + substr(part[i], 2, 1) * 8 + substr(part[i], 3, 1)) substr(part[i], 4)
      if (point == wanted || (!exactly && index(point, below) == 1)) found[++count] = $2
    }
    END { while (count) print found[count--] }' /proc/mounts
}
is_mount() { [ "$(mounts_at "$1" exactly)" ]; }
## StillMounted.cs reads this line and exit code.
refuse_mounts_at() {
  mounted=$(mounts_at "$1") || exit
  [ "$mounted" ] || return 0
  printf 'still mounted: %s\n' "$mounted" | sed -n '1 { s/\\040/ /g; p; }' >&2
  exit 83
}
## "delete PATH…" deletes a link, and not its target. --one-file-system alone would enter bind mounts of the same disk.
delete() {
  for deleted; do
    refuse_mounts_at "${deleted:?}"
    rm -rf --one-file-system -- "$deleted" || exit
  done
}
## "each_in FOLDER COMMAND…" runs the command with each entry of a folder, which may be a link or a mount.
each_in() (
  parent=$1
  shift
  for entry in "$parent"/* "$parent"/.[!.]* "$parent"/..?*; do
    case ${entry##*/} in '*' | '.[!.]*' | '..?*') [ -L "$entry" ] || [ -e "$entry" ] || continue ;; esac
    "$@" "$entry"
  done
)
