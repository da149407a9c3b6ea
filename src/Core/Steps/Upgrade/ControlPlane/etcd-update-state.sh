. environment.sh
. etcd-function.sh
. etcd-update-functions.sh
if has_begun; then echo begun; else patch_state; fi
