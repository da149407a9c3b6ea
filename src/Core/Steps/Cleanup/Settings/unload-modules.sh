## Modules that were loaded for the cluster, in a possible order: a scheduler of IPVS uses ip_vs, and kube-proxy and packages load several.
for m in $(lsmod 2>/dev/null | awk '/^ip_vs_/ { print $1 }') ip_vs ipip br_netfilter overlay; do
  if grep -qsx "$m" /var/lib/clusterpanel/before/modules /etc/modules /etc/modules-load.d/*.conf; then continue; fi
  # The kernel would unload these although others' tunnels and bridges use them.
  case $m in ipip | br_netfilter) ! has_new_links || continue ;; esac
  modprobe -q -r "$m" 2>/dev/null || :
done
