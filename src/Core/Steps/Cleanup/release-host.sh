## The end of cleaning: deletes the panel's tools, the record and the lease, so that the host belongs to no cluster.
## Reads: $before
if [ "$(ls /var/lib/clusterpanel/fixes 2>/dev/null)" ]; then
  echo "a fix of the preflight checks could not be undone" >&2
  exit 1
fi
# By name, because earlier versions of the panel keep their database and backups in the same folder. The mark goes last.
empty_own() {
  for name in admin-login certificates command-starts containerd-needs-restart copied-images.tar docker-was-disabled fix fixes \
    found-kubelet images kubelet kubelet-flags package pinned proxy-needs-restart put-aside record recovery registries resolver restart \
    restore run runtime-settings settings snapshots state.now sysctl-conf verify-backup before installed kubeadm spared writing \
    data-directory lease.taken-over lease lock; do
    for own in "$1/$name"*; do case ${own##*/} in "$name" | "$name.new") is_mount "$own" || delete "$own" ;; esac; done
  done
  delete "$1"/added-for-* "$1"/kubelet-config-before-repair-*
}
# A part of the record must not pass for all of it.
rm -f "$before/done"
# Only now, because cleaning and its verification need them.
. remove-tools.sh
data=$(cat /var/lib/clusterpanel/data-directory 2> /dev/null) || :
if [ "$data" ]; then
  # First, because the folder below has a mark too, by which another attempt finds the rest.
  # shellcheck disable=SC3013 # dash has -ef
  [ ! /var/lib/clusterpanel -ef "$data/clusterpanel/clusterpanel" ] || umount -l /var/lib/clusterpanel
  empty_own "$data/clusterpanel/clusterpanel"
  unmount_data "$data" clusterpanel
fi
empty_own /var/lib/clusterpanel
# If the owner has made it a link to another disk or a mount point, it stays.
rmdir /var/lib/clusterpanel 2>/dev/null || :
systemctl reset-failed 'clusterpanel-*' 2>/dev/null || :
