. delete-functions.sh
. node-files-function.sh
systemctl stop kubelet.service 2>/dev/null || :
@END_PODS@
delete /var/lib/etcd/member /var/lib/etcd/clusterpanel.db*
# kubelet removes the folders of the ended pods itself, after it has unmounted their volumes.
node_files | xargs rm -f
