. keep-function.sh
. data-directory-functions.sh
data=@DIRECTORY@/clusterpanel
keep /etc/systemd/system/clusterpanel-data.service
echo @DIRECTORY@ > /var/lib/clusterpanel/data-directory
[ -d "$data" ] || mkdir -m 700 "$data"
for folder in $folders; do mkdir -p "$data/${folder##*/}"; done
[ ! -d "$data/etcd" ] || chmod 700 "$data/etcd"
mkdir -p /usr/local/lib/clusterpanel
script > /usr/local/lib/clusterpanel/mount-data
unit > /etc/systemd/system/clusterpanel-data.service
systemctl daemon-reload
systemctl enable -q clusterpanel-data
cd /var/lib/clusterpanel
# shellcheck disable=SC3013 # dash has -ef
if [ . -ef "$data/clusterpanel" ]; then is_moved=yes; else is_moved='' && cp -a . "$data/clusterpanel"; fi
sync
sh /usr/local/lib/clusterpanel/mount-data
# New files inherit the SELinux label of their folder, and systemd may not read kubelet's flags with that of another disk.
if command -v restorecon > /dev/null; then
  for folder in $folders; do restorecon "$folder" || echo "$folder keeps its SELinux label" >&2; done
fi
systemctl start clusterpanel-data
# This is still the folder below the mount. If the disk is ever lost, cleaning must use the panel's copy of the record, not this old one.
[ "$is_moved" ] || rm -rf ./before
