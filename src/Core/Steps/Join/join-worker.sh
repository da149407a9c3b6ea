. write-join-configuration.sh
rm -f /var/lib/clusterpanel/kubeadm/joined
. kubeadm-join.sh
: > /var/lib/clusterpanel/kubeadm/joined
