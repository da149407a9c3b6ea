. kubeadm-add-on-functions.sh
. render-kubeadm-add-on.sh
targets=' @TARGETS@ ' keeps_image='@KEEPS_IMAGE@' waits='@WAITS@' workload=all/@PREFIX@@WORKLOAD@.yaml
go_back
# kubeadm also leaves the number of replicas to the owner or an autoscaler.
replicas=$(field @WORKLOAD@ .spec.replicas)
[ -z "$replicas" ] || apply_patch "$workload" merge "spec: {replicas: $replicas}"
image=$(field @WORKLOAD@ '.spec.template.spec.containers[?(@.name=="@NAME@")].image')
if [ "$keeps_image" ] && [ "$image" ]; then
  apply_patch "$workload" strategic "spec: {template: {spec: {containers: [{name: @NAME@, image: '$image'}]}}}"
fi
mkdir -p changed before/created
for file in all/*.yaml; do
  target=$(basename "$file" .yaml)
  kube_system get -f "$file" --ignore-not-found -o yaml > live
  patch_file "$target" "$file" || exit @REJECTED@
  [ -s live ] || { cp "$file" before/created/; continue; }
  # The workload is always saved, because a restart changes it.
  case $targets in *" $target "*) cp "$file" changed/ ;; *) [ "$file" = "$workload" ] || continue ;; esac
  grep -v -e '^  resourceVersion:' -e '^  uid:' live > "before/$target.yaml"
done
pods '' > before/pods
sync
mv before "$previous"
create() { for object in "$previous"/created/*.yaml; do [ ! -e "$object" ] || kube_system create -f "$object" || return; done; }
# With kubeadm's strategy, the only pod of the cluster's DNS would end before the next one serves.
spares_pod=
if [ "$replicas" = 1 ] && grep -q '^      maxUnavailable: 1$' "$workload"; then
  spares_pod=yes
  sed 's/^      maxUnavailable: 1$/      maxUnavailable: 0/' "$workload" > sparing.yaml
  [ ! -e "changed/${workload#*/}" ] || mv sparing.yaml "changed/${workload#*/}"
fi
allow_unavailable() {
  [ -z "$spares_pod" ] ||
    kube_system patch @WORKLOAD@ @NAME@ -p "spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: $1}}}"
}
reason=
if ! { create && allow_unavailable 0 && put changed; } 2> refusal || { [ "$waits$spares_pod" ] && ! rolls_out && [ "$waits" ]; }; then
  error=${reason:-$(tr '\n' ' ' < refusal)}
  go_back
  echo "[ERROR @NAME@]: $error (it has its previous settings again)" >&2
  exit @REJECTED@
fi
allow_unavailable 1
forget_previous
