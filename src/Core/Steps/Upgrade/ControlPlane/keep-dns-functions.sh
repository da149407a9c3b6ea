## "save_dns" comes before kubeadm, and "restore_dns" after it. The saved files outlast an interruption in between.
saved_dns=/var/lib/clusterpanel/kubeadm/coredns-@VERSION@
on_dns() { @KUBECTL@ -n kube-system "$@"; }
save_dns() {
  # The owner may have edited it since an interruption.
  [ ! -e "$saved_dns" ] || restore_corefile
  (umask 077; on_dns get configmap coredns --ignore-not-found -o yaml > "$saved_dns.new")
  mv "$saved_dns.new" "$saved_dns"
  # kubeadm's rollout ends one pod before its replacement serves.
  if [ "$(on_dns get deployment coredns --ignore-not-found -o 'jsonpath={.spec.replicas}')" = 1 ]; then
    : > "$saved_dns.single"
    on_dns scale deployment coredns --replicas=2
  fi
}
# Of a ConfigMap in YAML, prints the keys that kubeadm writes (1) or the others (0).
dns_keys() {
  awk -v wanted="$1" '/^[^ ]/ { data = /^(data|binaryData):/; next } /^  [^ ]/ { own = /^  Corefile(-backup)?:/ } data && own == wanted'
}
# A Corefile that differs from kubeadm's only in the arguments of these two plugins counts as unchanged, and is overwritten.
dns_zones() {
  on_dns annotate --local -f - read- -o 'jsonpath={.data.Corefile}' |
    awk '$1 == "forward" || $1 == "kubernetes" { sub(/[{#].*/, ""); $1 = $1; print }'
}
restore_corefile() {
  now=$(on_dns get configmap coredns --ignore-not-found -o yaml)
  before=$(cat "$saved_dns")
  corefile=$(printf '%s\n' "$now" | dns_keys 1)
  if [ -z "$now" ] || [ -z "$before" ] || [ "$now" = "$before" ]; then return; fi
  zones=$(printf '%s\n' "$now" | dns_zones)
  if echo "$zones" | grep ^forward | tr -d '\n' | grep -qx 'forward \. [^ ]*/resolv.conf' &&
    [ "$zones" != "$(dns_zones < "$saved_dns")" ]; then
    corefile=$(dns_keys 1 < "$saved_dns")
  # When kubeadm writes the Corefile, it drops all other keys.
  elif [ -z "$(dns_keys 0 < "$saved_dns")" ] || [ "$(printf '%s\n' "$now" | dns_keys 0)" ]; then
    return
  fi
  {
    sed '/^data:/q' "$saved_dns"
    printf '%s\n' "$corefile"
    sed -n '/^data:/,$p' "$saved_dns" | dns_keys 0
    sed -n '/^  resourceVersion:/d; /^  uid:/d; /^kind:/,$p' "$saved_dns"
  } | on_dns replace -f -
}
restore_dns() {
  restore_corefile
  if [ -e "$saved_dns.single" ]; then
    if on_dns rollout status deployment/coredns --timeout=3m --request-timeout=0; then on_dns scale deployment coredns --replicas=1
    else echo "CoreDNS keeps two replicas, because its new pods are not Ready" >&2
    fi
  fi
  rm -f "$saved_dns" "$saved_dns.single"
}
