## Modules that were loaded for the cluster, in a possible order: a scheduler of IPVS uses ip_vs, and kube-proxy and packages load several.
for m in $(lsmod 2>/dev/null | awk '/^ip_vs_/ { print $1 }') ip_vs ipip br_netfilter overlay; do
  if ! grep -qx "$m" /var/lib/clusterpanel/before/modules 2>/dev/null; then modprobe -q -r "$m" 2>/dev/null || :; fi
done
