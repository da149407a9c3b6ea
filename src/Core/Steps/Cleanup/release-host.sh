## Needs delete-functions.sh.
. undo-fixes.sh
if [ "$(ls /var/lib/clusterpanel/fixes 2>/dev/null)" ]; then
  echo "a fix of the preflight checks could not be undone" >&2
  exit 1
fi
. unmount-data-function.sh
unmount_data clusterpanel
# If the owner has made it a link to another disk or a mount point, it stays, but empty.
refuse_mounts_at /var/lib/clusterpanel/
each_in /var/lib/clusterpanel delete
rmdir /var/lib/clusterpanel 2>/dev/null || :
systemctl reset-failed 'clusterpanel-*' 2>/dev/null || :
