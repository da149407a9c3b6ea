## Pods mount the ConfigMap since Kubernetes 1.21, and a token's Secret before.
k() { @KUBECTL@ -n kube-system get "$@"; }
map=$(k configmap kube-root-ca.crt --ignore-not-found -o 'jsonpath={.data.ca\.crt}') || exit 1
printf %s "$map" | base64 | tr -d '\n'
echo
k secrets --field-selector type=kubernetes.io/service-account-token -o 'jsonpath={range .items[*]}{.data.ca\.crt}{"\n"}{end}'
