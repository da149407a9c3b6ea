. add-on-objects-functions.sh
. lacking-objects-functions.sh
. local-path-functions.sh
. publish-gateway-ip-function.sh
named=@NAMED@
read -r name
read -r replaces_pods
manifest=$(manifest_of "$name")
[ "$name" != local-path ] || manifest=$(with_volume_folder "$manifest")
workloads=$(objects_of "$manifest" | awk '$1 == "apps/v1" { print $2, $3, ($4 == "" ? "default" : $4) }')
each_workload() {
  while read -r kind workload namespace; do [ -z "$kind" ] || "$1"; done << WORKLOADS
$workloads
WORKLOADS
}
is_panels() { case $name in @GATEWAY@ | metrics-server | local-path | metallb) ;; *) return 1 ;; esac; }
## Prints "NAMESPACE POD replace|keep" for each pod of the workload that is not Ready.
failing_pods() {
  row='{.metadata.name}|{.metadata.ownerReferences[?(@.controller==true)].kind}/{.metadata.ownerReferences[?(@.controller==true)].name}|'
  row=$row'{.metadata.labels.pod-template-hash}|{.status.conditions[?(@.type=="Ready")].status}|{.metadata.deletionTimestamp}|'
  row=$row'{.spec.volumes[*].emptyDir}|{.metadata.annotations.cluster-autoscaler\.kubernetes\.io/safe-to-evict}{"\n"}'
  k -n "$namespace" get pods -o "jsonpath={range .items[*]}$row{end}" |
    awk -F '|' -v kind="$kind" -v workload="$workload" -v space="$namespace" -v panels="$(! is_panels || echo yes)" '
      $2 == (kind == "Deployment" ? "ReplicaSet/" workload "-" $3 : kind "/" workload) && $4 != "True" && $5 == "" {
        print space, $1, ($6 == "" || $7 == "true" || panels ? "replace" : "keep")
      }'
}
restart() { k -n "$namespace" rollout restart "$kind/$workload"; }
# The test that follows says whether the remedy has helped.
await() {
  for _ in $(seq 12); do
    ! k -n "$namespace" rollout status "$kind/$workload" --timeout 10s || break
    # A pod that backs off makes no progress.
    ! k -n "$namespace" get pods --no-headers | grep -qE "^$workload-[^ ]* .*(BackOff|Err)" || break
  done
}

# Before anything is created, because new pods are not Ready either.
failing=$([ "$replaces_pods" != yes ] || each_workload failing_pods)
objects=$(lacking)
printf '%s\n' "$objects" | {
  has_new_account=false
  while read -r number action object; do
    [ "$object" ] || continue
    if ! printf '%s\n' "$named" | grep -qxF "$name $action $object"; then
      echo "The plan does not name $object, so it stays as it is. To restore it, plan the repair again."
    elif [ "$action" = grant ]; then document | k auth reconcile -f -
    else
      document | k apply --server-side --field-manager=clusterpanel -f -
      case $object in
        'ServiceAccount '*) has_new_account=true ;;
        'StorageClass local-path') [ "$name" != local-path ] || annotate_storage_class ;;
      esac
    fi
  done
  # The pods are Ready, but their tokens have ended with the earlier account.
  if "$has_new_account" && is_panels; then each_workload restart; fi
}
[ "$name" != @GATEWAY@ ] || publish_gateway_ip @ADDRESS@ @METRICS@
printf '%s\n' "$failing" | while read -r space pod verdict; do
  case $verdict in
    replace) k -n "$space" delete pod "$pod" --wait=false --ignore-not-found ;;
    keep) echo "Pod $space/$pod is not Ready, but it stays, because it would lose the data in its emptyDir." ;;
  esac
done
each_workload await
