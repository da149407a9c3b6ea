. environment.sh
. etcd-function.sh
etcd endpoint status -w json
