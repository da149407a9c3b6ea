## "map_is_used" succeeds if a pod that stays mounts the add-on's ConfigMap. "set_map_aside" moves that to a file: it can have edits.
kube_system() { @KUBECTL@ -n kube-system "$@"; }
map_is_used() {
  mounts=$(kube_system get pods -o 'jsonpath={range .items[*]}{.metadata.deletionTimestamp} {.spec..configMap.name} {"\n"}{end}') || exit
  echo "$mounts" | grep '^ ' | grep ' @NAME@ ' > /dev/null
}
set_map_aside() {
  map=$(kube_system get configmap @NAME@ --ignore-not-found -o yaml)
  [ "$map" ] || return 0
  printf '%s\n' "$map" > /var/lib/clusterpanel/kubeadm/removed-@NAME@.yaml
  echo "this master has a copy of the ConfigMap: /var/lib/clusterpanel/kubeadm/removed-@NAME@.yaml"
  kube_system delete configmap @NAME@ --wait=false
}
only_map='@ONLY_MAP@'
if [ "$only_map" ]; then
  map_is_used || { set_map_aside; exit 0; }
  echo "[ERROR @NAME@]: this kubeadm installs @NAME@ if kube-system has a ConfigMap of that name. Give your pods one with another name." >&2
  exit 1
fi
. render-kubeadm-add-on.sh
kube_system delete @WORKLOAD@ @NAME@ --ignore-not-found --wait=false
rounds=0
while pods=$(kube_system get pods -l k8s-app=@LABEL@ -o 'jsonpath={range .items[*]}{.metadata.deletionTimestamp}stays{"\n"}{end}') || exit
  echo "$pods" | grep -x stays > /dev/null; do
  rounds=$((rounds + 1))
  [ "$rounds" -lt 30 ] || { echo "other pods have the label k8s-app=@LABEL@, so the other objects of @NAME@ stay"; exit 0; }
  sleep 2
done
map_is_used || set_map_aside
rm all/@PREFIX@configmap.yaml
kube_system delete --ignore-not-found --wait=false -f all
