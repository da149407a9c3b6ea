. etcd-function.sh
. etcd-works-function.sh
. within-function.sh
# A member without the quorum gives snapshots too, but they can lack what the others have written. After a reboot, SSH is back before etcd.
within 180 works || { echo "this master's etcd does not respond, or has no quorum" >&2; exit 1; }
# The verification needs twice the database's size. Below 15 % of free space, kubelet deletes images and evicts pods. A backup that takes
# less than a thousandth of the disk does not decide that.
needed=$((2 * $(du -k /var/lib/etcd/member/snap/db | cut -f 1)))
df -Pk /var/lib/clusterpanel/ | awk -v needed="$needed" 'NR == 2 && needed > $2 / 1000 && $4 - needed < $2 * 0.16 {
  lacking = ($2 * 0.16 + needed - $4) / 1024 + 1
  printf "/var/lib/clusterpanel needs %d MiB more free space, or kubelet would evict pods during the backup\n", lacking
  exit 1
}' >&2 || exit 1
@SNAPSHOT@
