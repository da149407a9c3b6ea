. environment.sh
. test-folder.sh
[ -e $folder/busybox ] && read -r process < $folder/process || exit 0
nsenter -t "$process" -n ip -o -4 addr show scope global | awk '{ sub(/\/.*/, "", $4); print $4; exit }'
