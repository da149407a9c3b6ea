## "unmount_data DIRECTORY NAME" unmounts a folder of /var/lib, and removes it from the data directory. What is still in it is set aside.
unmount_data() {
  # shellcheck disable=SC3013 # dash has -ef
  if [ "/var/lib/$2" -ef "$1/clusterpanel/$2" ]; then umount -l "/var/lib/$2"; fi
  rmdir "$1/clusterpanel/$2" 2> /dev/null || put_aside "$1/clusterpanel/$2"
  rmdir "$1/clusterpanel" 2> /dev/null || :
}
