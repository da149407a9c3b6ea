## "other_networks" lists the CNI configurations that the host had before: of podman, of a containerd without Kubernetes, or of an earlier
## cluster. Pods would get addresses from the first one in the folder. The cluster's own may have the same name later.
other_networks() {
  for n in /etc/cni/net.d/*.conf /etc/cni/net.d/*.conflist /etc/cni/net.d/*.json; do
    if grep -qxF "$n" /var/lib/clusterpanel/before/trees 2>/dev/null &&
      ! grep -qxF "$n" /var/lib/clusterpanel/before/kept 2>/dev/null; then echo "$n"; fi
  done
}
