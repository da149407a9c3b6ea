## Prints "NAMESPACE/NAME" for each Ingress of Traefik that does not choose its entry points.
fields='{.metadata.namespace}/{.metadata.name} {.spec.ingressClassName}{.metadata.annotations.kubernetes\.io/ingress\.class}'
fields=$fields'|{.metadata.annotations.traefik\.ingress\.kubernetes\.io/router\.entrypoints}'
all=$(@KUBECTL@ get ingresses --all-namespaces -o "jsonpath={range .items[*]}$fields"'{"\n"}{end}') || exit
echo "$all" | sed -n 's/ \(traefik\)*|$//p'
