k() { @KUBECTL@ -n kube-system "$@"; }
host='@HOST@'
# Kubernetes deletes both objects with the last trial pod, also if the panel never returns.
owners=$(k get pods -l @LABEL@ \
  -o 'jsonpath={range .items[*]}{"{"}apiVersion: v1, kind: Pod, name: {.metadata.name}, uid: {.metadata.uid}{"}, "}{end}')
[ "$owners" ] || exit 0
metadata="name: @NAME@, ownerReferences: [$owners]"
k delete service @NAME@ --ignore-not-found
k create -f - <<YAML
apiVersion: v1
kind: Service
metadata: {$metadata}
spec: {selector: {@LABEL@: pod}, ports: [{port: 80, targetPort: @PORT@}]}
YAML
[ "$host" ] || exit 0
k delete ingress @NAME@ --ignore-not-found
k create -f - <<YAML
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {$metadata, annotations: {traefik.ingress.kubernetes.io/router.entrypoints: web}}
spec:
  ingressClassName: traefik
  rules: [{host: $host, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: @NAME@, port: {number: 80}}}}]}}]
YAML
