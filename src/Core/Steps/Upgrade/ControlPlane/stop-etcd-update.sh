. edit-etcd-functions.sh
. etcd-update-functions.sh
. within-function.sh
has_begun || exit 0
cd /var/lib/clusterpanel/settings || exit
if within 90 is_updated; then forget_previous; else go_back; fi
