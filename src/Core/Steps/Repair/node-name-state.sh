if grep -qs hostname-override= /var/lib/kubelet/kubeadm-flags.env; then echo right; else echo "kubelet follows the hostname"; fi
