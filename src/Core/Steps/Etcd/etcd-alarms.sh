. environment.sh
. etcd-function.sh
etcd alarm list
