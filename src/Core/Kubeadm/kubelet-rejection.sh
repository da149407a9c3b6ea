. environment.sh
. last-words-functions.sh
# The upgrade writes this file just before it restarts kubelet.
kubelet_words /var/lib/kubelet/kubeadm-flags.env | configuration_error 3
