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
reason=
if ! { create && put changed; } 2> refusal || { [ "$waits" ] && ! rolls_out; }; then
  error=${reason:-$(tr '\n' ' ' < refusal)}
  go_back
  echo "[ERROR @NAME@]: $error (it has its previous settings again)" >&2
  exit @REJECTED@
fi
forget_previous
