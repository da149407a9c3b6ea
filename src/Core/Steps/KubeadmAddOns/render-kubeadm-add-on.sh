## Writes kubeadm's objects of the add-on to the folder "all". Further documents of the configuration are on standard input.
. for-master-function.sh
. render-add-on-function.sh
. own-kubeadm.sh
cluster=$(@KUBECTL@ -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
{ for_master "$version" "$cluster"; cat; } > kubeadm.yaml
render_add_on "$kubeadm" @NAME@ kubeadm.yaml all
