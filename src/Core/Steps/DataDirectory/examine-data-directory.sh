. environment.sh
directory=@DIRECTORY@
[ -d "$directory" ] || { echo "missing $directory"; exit 0; }
df -Pk "$directory" | sed -n '2s/^.* \([0-9][0-9]*\)  *[0-9][0-9]*  *\([0-9][0-9]*\)  *[0-9][0-9]*% .*$/size \1\nfree \2/p'
findmnt -n -r -o TARGET,FSTYPE,OPTIONS -T "$directory" | tail -n 1 | {
  read -r mount type options
  case $type in nfs* | cifs | smb* | ceph | fuse* | vfat | exfat | ntfs* | tmpfs | overlay) echo "unfit $type" ;; esac
  for option in ro noexec; do case ,$options, in *,$option,*) echo "unfit $option" ;; esac; done
  if [ "$mount" = / ]; then
    echo "root $mount"
  elif [ "$type" != zfs ] && ! findmnt -s "$mount" > /dev/null && ! systemctl is-enabled -q "$(systemd-escape -p "$mount").mount"; then
    echo "once $mount"
  fi
} 2> /dev/null
has_content() { [ "$(find -H "$1" -mindepth 1 -maxdepth 1 ! -name lost+found 2> /dev/null | head -n 1)" ]; }
# The panel has begun to mount it on this host, in an earlier attempt.
if [ "$(cat /var/lib/clusterpanel/data-directory 2> /dev/null)" != "$directory" ] && has_content "$directory/clusterpanel"; then
  echo "content $directory/clusterpanel"
fi
## On a node that changes its runtime, the program is that of Docker's archive.
if command -v @PROGRAM@ > /dev/null && [ ! -e @MARK@ ] && [ ! -e /var/lib/clusterpanel/installed/docker ]; then
  echo "installed @PROGRAM@"
fi
folders='@FOLDERS@'
for folder in $folders; do
  # shellcheck disable=SC3013 # dash has -ef
  if [ ! "$folder" -ef "$directory/clusterpanel/${folder##*/}" ] && has_content "$folder"; then echo "content $folder"; fi
done
