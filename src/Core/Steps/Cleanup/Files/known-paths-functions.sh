## All that cleaning deletes, besides node_files and the files that the panel has recorded. Each function runs a command with the paths.
## Reads: $before
. pod-network-functions.sh
pod_folder() { case ${2##*/} in *[!0-9a-f-]*) ;; *) "$1" "$2" ;; esac; }
node_paths() {
  each_in /var/lib/kubelet/pods pod_folder "$1"
  for name in plugins/kubernetes.io plugins_registry device-plugins pod-resources pods-api image_manager dra_health_state \
    graceful_node_shutdown_state; do
    each_new "$1" "/var/lib/kubelet/$name"
  done
  each_new "$1" /var/lib/kubelet/*_manager_state /var/lib/kubelet/*_pods_state /var/lib/kubelet/*.clusterpanel \
    /var/lib/kubelet/kubeadm-flags.env.new /var/lib/kubelet/pki/kubelet*.new /var/lib/kubelet/pki/kubelet.conf \
    /etc/kubernetes/tmp/kubeadm-* /etc/kubernetes/renewed /etc/kubernetes/*.clusterpanel /etc/kubernetes/manifests/.clusterpanel* \
    /var/lib/etcd/clusterpanel.db* /var/lib/etcd/clusterpanel-re* /var/lib/dockershim /run/dockershim.sock /run/kubernetes \
    /root/.kube/cache /root/.kube/http-cache
}
pod_network_paths() {
  for network in $(pod_networks); do
    each_new "$1" "/var/lib/cni/networks/$network" "/var/lib/cni/results/$network-"* "/var/lib/cni/cache/results/$network-"*
  done
  for name in calico-kubeconfig calico-tls multus.d; do each_new "$1" "/etc/cni/net.d/$name"; done
  each_new "$1" /var/lib/cni/flannel /var/lib/cni/multus /var/lib/calico/nodename /var/lib/calico/mtu /var/lib/calico/shutdownTS \
    /var/lib/cilium /var/log/calico/cni /run/calico /run/flannel /run/cilium \
    /usr/libexec/kubernetes/kubelet-plugins/volume/exec/nodeagent~uds
  # Last, because the names above come from them.
  for file in /etc/cni/net.d/*; do
    if is_pod_network_file "$file" && ! cmp -s "$file" "$before/files$file"; then "$1" "$file"; fi
  done
  each_new "$1" /var/log/pods/*_*_* /var/log/containers/*_*_*.log
}
# These stay on a host that joins again.
lasting_paths() {
  each_new "$1" /etc/kubernetes/clusterpanel /var/lib/etcd/before-recovery-2* /var/lib/etcd/before-restore-2* \
    /var/lib/etcd-before-rebuild-2* "$(cat /var/lib/clusterpanel/data-directory 2> /dev/null || echo /var/lib)"/etcd-before-rebuild-2* \
    /run/clusterpanel-apilb /etc/clusterpanel/accept-ipip /etc/clusterpanel/ca.crt /etc/clusterpanel/ca.crt.new \
    /etc/clusterpanel/hosts /etc/clusterpanel/hosts.new /etc/clusterpanel/apilb.conf /etc/clusterpanel/apilb.conf.new \
    /etc/clusterpanel/accept-vrrp /etc/clusterpanel/floating-ip.conf /etc/clusterpanel/floating-ip.conf.new \
    /etc/clusterpanel/gateway-ip.conf /etc/clusterpanel/gateway-ip.conf.new
  for name in apilb floating-ip gateway-ip hosts keepalived mount-data node-network; do
    each_new "$1" "/usr/local/lib/clusterpanel/$name"*
  done
  # Nobody knows what the target of a link had, unless the record lists it.
  for link in /opt/cni /opt/cni/bin; do [ ! -L $link ] || grep -qs " $link\$" "$before/modes" || return 0; done
  if [ ! -d /opt/cni/bin ] || has_other_networks || has_own_plugins; then return 0; fi
  for name in $plugins; do is_kept "/opt/cni/bin/$name" || each_new "$1" "/opt/cni/bin/$name"; done
}
