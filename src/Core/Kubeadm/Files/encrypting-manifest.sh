. environment.sh
set -- /etc/kubernetes/manifests/kube-apiserver.yaml
# A master that a restore has stopped will start with this one.
[ -e "$1" ] || set -- /var/lib/clusterpanel/restore/kube-apiserver.yaml
## A user's API server has its own network.
runs() { pgrep --ns $$ --nslist net "$@" > /dev/null; }
# kubelet can have started a copy instead.
if runs -f '^kube-apiserver .*--encryption-provider-config'; then set -- "$1" /etc/kubernetes/manifests/*; fi
for manifest; do
  if grep -qs '^[^#]*--encryption-provider-config' "$manifest"; then exec cat "$manifest"; fi
done
[ -e "$1" ] || runs -x kube-apiserver || echo absent
