## "detach PATH…" unmounts what mounts_at prints, or stops at a mount that is in use. Needs delete-functions.sh.
## "unmount SECONDS OPTION PATH".
## -c and -i keep umount from looking at the mount. One that hangs nevertheless must hold neither the output nor the host's lock.
unmount() { timeout -s KILL "$1" umount -ci"$2" "$3" < /dev/null > /dev/null 2>&1 9>&-; }
detach() {
  for detached; do
    # Killed pods take a moment to close their files.
    for pause in 0 1 3; do
      [ "$(mounts_at "$detached")" ] || break
      sleep $pause
      mounts_at "$detached" | sed 's/\\/\\0/g' | while IFS= read -r escaped; do
        point=$(printf '%b.' "$escaped")
        unmount "${patience:-20}" '' "${point%.}" || case $? in
          # Its server is dead, and probably that of the next ones too.
          124 | 137) patience=2; unmount $patience l "${point%.}" || : ;;
        esac
      done
    done
    refuse_mounts_at "$detached"
  done
}
