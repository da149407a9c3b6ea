## "unmount_data NAME…" unmounts folders of /var/lib, and deletes them in the data directory. Its other content stays.
unmount_data() {
  data=$(cat /var/lib/clusterpanel/data-directory 2> /dev/null) && [ "$data" ] || return 0
  for name in "$@"; do
    # shellcheck disable=SC3013 # dash has -ef
    if [ "/var/lib/$name" -ef "$data/clusterpanel/$name" ]; then umount -l "/var/lib/$name"; fi
    delete "${data:?}/clusterpanel/$name"
  done
  rmdir "$data/clusterpanel" 2> /dev/null || :
}
