## Without an address to publish, Traefik leaves the previous one in each Ingress.
. publish-gateway-ip-function.sh
can_publish || exit 0
row='{.metadata.namespace} {.metadata.name} {.status.loadBalancer.ingress[0].ip}{"\n"}'
ingresses=$(@KUBECTL@ get ingresses -A -o "jsonpath={range .items[?(@.spec.ingressClassName==\"traefik\")]}$row{end}")
echo "$ingresses" | while read -r namespace name address; do
  [ "$address" ] || continue
  @KUBECTL@ -n "$namespace" patch ingress "$name" --subresource=status --type=merge -p '{"status": {"loadBalancer": {"ingress": null}}}'
done
