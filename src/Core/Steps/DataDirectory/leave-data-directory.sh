## Unmounts the folders that are in the data directory, except that of a runtime that stays.
data=$(cat /var/lib/clusterpanel/data-directory 2> /dev/null) || :
[ -z "$data" ] || for name in containerd docker kubelet etcd; do
  if [ -d "$data/clusterpanel/$name" ] && grep -qs "^/etc/$name/" /var/lib/clusterpanel/spared; then
    # A runtime that stays needs its folder after a reboot too.
    line="$data/clusterpanel/$name /var/lib/$name none bind,nofail,x-systemd.before=$name.service 0 0"
    grep -qsxF "$line" /etc/fstab || printf '\n%s\n' "$line" >> /etc/fstab
  else
    unmount_data "$data" $name
  fi
done
