if [ "$(sed 1d /proc/swaps)" ] && ! grep -qsE 'failSwapOn: *false|fail-swap-on=false' /var/lib/kubelet/config.yaml \
  /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet; then
  echo on
fi
