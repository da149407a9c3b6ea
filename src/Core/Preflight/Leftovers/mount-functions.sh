## A folder can be a link to another disk. The kernel writes a blank as \040, and printf wants \0040.
mounts_in() {
  for folder; do
    [ -d "$folder" ] || continue
    real=$(readlink -f "$folder")
    printf '%b\n' "$(cut -d ' ' -f 2 /proc/mounts | sed 's/\\/\\0/g')" | while IFS= read -r point; do
      case $point in "$real"/*) printf '%s\n' "$point" ;; esac
    done
  done | sort -r
}
unmount_in() {
  mounts_in "$@" | while IFS= read -r point; do timeout -s KILL 20 umount "$point" 2>/dev/null 9>&- || :; done
}
## rm --one-file-system would not do: it enters bind mounts of the same disk, such as local volumes.
refuse_mounts_in() {
  point=$(mounts_in "$@" | sed -n 1p)
  if [ "$point" ]; then printf '%s\n' "$point" >&2; exit @STILL_MOUNTED@; fi
}
