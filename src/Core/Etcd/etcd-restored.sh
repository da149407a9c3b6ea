. environment.sh
. etcd-function.sh
# After a restore by an earlier version of the panel, only the previous data tells.
set -- /var/lib/etcd/before-recovery-*
if [ -d "$1" ] || [ "$(etcd get /clusterpanel/restored --keys-only 2>/dev/null)" ]; then echo yes; else echo no; fi
