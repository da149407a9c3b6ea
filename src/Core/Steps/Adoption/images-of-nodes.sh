@POD_NETWORK@
for workload in daemonset/kube-proxy deployment/coredns; do
  @KUBECTL@ -n kube-system get $workload --ignore-not-found \
    -o 'jsonpath={range .spec.template.spec.containers[*]}image {.image}{"\n"}{end}' || exit 1
done
pods='@STATIC_PODS@'
for pod in $pods; do sed -n 's/^[ -]*image: *"\{0,1\}\([^" ]*\).*/image \1/p' "/etc/kubernetes/manifests/$pod.yaml"; done
