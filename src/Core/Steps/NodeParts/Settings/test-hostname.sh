name=$(uname -n | tr '[:upper:]' '[:lower:]')
[ "$name" = @NODE@ ] || grep -qs hostname-override= /var/lib/kubelet/kubeadm-flags.env || echo "changed $name"
