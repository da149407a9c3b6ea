. environment.sh
. data-directory-functions.sh
for folder in $folders; do
  # shellcheck disable=SC3013 # dash has -ef
  [ "$folder" -ef "@DIRECTORY@/clusterpanel/${folder##*/}" ] || { echo "$folder is not mounted"; exit 0; }
done
unit | cmp -s - /etc/systemd/system/clusterpanel-data.service || { echo "the unit for the mounts is missing or differs"; exit 0; }
script | cmp -s - /usr/local/lib/clusterpanel/mount-data || { echo "the script for the mounts is missing or differs"; exit 0; }
systemctl is-enabled -q clusterpanel-data || { echo "the unit for the mounts is not enabled"; exit 0; }
echo right
