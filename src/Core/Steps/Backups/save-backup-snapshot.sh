. etcd-function.sh
. etcd-works-function.sh
. within-function.sh
# A member without the quorum gives snapshots too, but they can lack what the others have written. After a reboot, SSH is back before etcd.
within 180 works || { echo "this master's etcd does not respond, or has no quorum" >&2; exit 1; }
@SNAPSHOT@
