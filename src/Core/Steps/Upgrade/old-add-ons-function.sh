## "old_add_ons" prints the image of kube-proxy and succeeds if kubeadm has yet to upgrade it. kubeadm upgrades CoreDNS before it.
kube_system() { @KUBECTL@ -n kube-system "$@" 2>/dev/null; }
old_add_ons() {
  proxy=$(kube_system get daemonset kube-proxy -o 'jsonpath={.spec.template.spec.containers[0].image}') || return 1
  case $proxy in '' | *:@VERSION@ | *:@VERSION@[@]*) return 1 ;; esac
  # In these two cases, kubeadm leaves kube-proxy to the cluster's owner.
  kube_system get configmap kube-proxy >/dev/null || return 1
  if kube_system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' | grep -A 1 '^proxy:' | grep -q 'disabled: true'
  then return 1; fi
  echo "$proxy"
}
