. etcd-function.sh
etcd alarm disarm
# If there is still no space, etcd rejects this write and raises the alarm again.
etcd put /clusterpanel/room free
etcd del /clusterpanel/room
