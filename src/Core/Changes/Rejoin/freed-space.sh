## Prints the KiB on the disk of a folder that end with the pods, or that the package already has. The script enters no persistent volume,
## whose server can be dead.
. environment.sh
folder=@FOLDER@
while [ ! -d "$folder/" ]; do folder=${folder%/*}; done
disk=$(stat -c %d "$folder/")
layers=$(sed -n 's#^overlay [^ ]*/\(k8s.io\|overlay2\)/.*upperdir=\([^, ]*\).*#\2#p' /proc/mounts)
for path in /var/lib/kubelet/pods/*/volumes/kubernetes.io~empty-dir /var/log/pods/ /var/lib/docker/containers $layers @PACKAGE@; do
  [ "$(stat -c %d "$path")" != "$disk" ] || du -skx "$path"
done 2> /dev/null | awk '{ sum += $1 } END { printf "%.0f\n", sum }'
