## "with_endpoint NAMESPACE NAME" sets $now to that ConfigMap and $wanted to the same with the cluster's endpoint.
## The file $restart_mark exists while kube-proxy still needs a restart.
## Sets: $now $restart_mark $wanted
restart_mark=/var/lib/clusterpanel/kubeadm/restart-kube-proxy
with_endpoint() {
  now=$(@KUBECTL@ -n "$1" get configmap "$2" --ignore-not-found -o json) || exit 1
  wanted=$(printf %s "$now" | sed 's|server: https://[^\\"]*|server: https://@ENDPOINT@|g')
}
