## Prints "managers NAME…" of MetalLB's CRD, "range TEXT" for the panel's pool, and "service NAME ADDRESS…". Nothing without MetalLB.
. environment.sh
k() { @KUBECTL@ "$@" || exit 1; }
managers=$(k get crd ipaddresspools.metallb.io --ignore-not-found -o 'jsonpath={.kind} {.metadata.managedFields[*].manager}') || exit 1
[ "$managers" ] || exit 0
echo "managers $managers"
k -n metallb-system get ipaddresspool clusterpanel --ignore-not-found -o 'jsonpath={range .spec.addresses[*]}range {@}{"\n"}{end}'
row='service {.metadata.namespace}/{.metadata.name} {.status.loadBalancer.ingress[*].ip}{"\n"}'
k get services -A -o "jsonpath={range .items[?(@.spec.type==\"LoadBalancer\")]}$row{end}"
