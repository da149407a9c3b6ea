kubeadm init phase upload-config kubeadm --config @ROOT@/kubeadm/init.yaml
