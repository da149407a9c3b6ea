## "publish_gateway_ip ADDRESS METRICS" sets flags of the builder's traefik.yaml, which replaces Traefik's pods. The address can be empty.
## METRICS is an argument of "kubectl set env".
## "can_publish" fails for earlier manifests and the owner's own, which lack these flags.
can_publish() {
  flags=$(@KUBECTL@ -n traefik get daemonset traefik --ignore-not-found -o 'jsonpath={.spec.template.spec.containers[0].args}') || exit 1
  case $flags in *INGRESS_PROVIDER*) ;; *) return 1 ;; esac
}
publish_gateway_ip() {
  can_publish || return 0
  if [ "$1" ]; then
    @KUBECTL@ -n traefik set env daemonset/traefik "$2" \
      "INGRESS_PROVIDER=--providers.kubernetesingress.ingressendpoint.ip=$1" \
      "GATEWAY_PROVIDER=--providers.kubernetesgateway.statusaddress.ip=$1"
  else
    @KUBECTL@ -n traefik set env daemonset/traefik "$2" INGRESS_PROVIDER- GATEWAY_PROVIDER-
  fi
}
