. kubeadm-add-on-functions.sh
go_back
