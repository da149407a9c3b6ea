. environment.sh
@KEEP_ETCD@
lacking_room
