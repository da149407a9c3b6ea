. add-on-objects-functions.sh
. waits-for-node-function.sh
columns=K:.kind,N:.metadata.name,S:.metadata.namespace,A:.spec.template.spec.serviceAccountName
columns=$columns,R:.spec.replicas,D:.status.desiredNumberScheduled,U:.status.readyReplicas,V:.status.numberReady
container='.spec.template.spec.containers[0]'
columns="$columns,F:$container.envFrom[0].configMapRef.name,P:$container.env[?(@.name==\"INGRESS_PROVIDER\")].value"
ask_for() {
  awk '{ printf "---\napiVersion: %s\nkind: %s\nmetadata: {name: \"%s\", namespace: \"%s\"}\n", $1, $2, $3, $4 }' |
    timeout 8 @KUBECTL@ get -f - --ignore-not-found --no-headers -o "custom-columns=$columns"
}
## Traefik is Ready without them, and answers 404.
forbidden_routes() {
  allowed=$(timeout 8 @KUBECTL@ auth can-i --list -n default --as "system:serviceaccount:$1") || return 0
  for resource in ingresses.networking.k8s.io services endpointslices.discovery.k8s.io secrets; do
    echo "$allowed" | grep -qE "^($resource|\*\.\*) .*(watch|\*)" || echo "${resource%%.*}"
  done | xargs
}
## "failing_pods KIND NAME NAMESPACE" prints "NODE POD WORDS" for a pod on each of the first nodes where the workload is not Ready.
failing_pods() {
  state='.status.containerStatuses[0]'
  row="{.metadata.name}|{.spec.nodeName}|{.status.conditions[?(@.type==\"Ready\")].status}|{.metadata.deletionTimestamp}"
  row="$row|{.metadata.ownerReferences[0].name}|{.metadata.labels.pod-template-hash}|{$state.lastState.terminated.reason}"
  timeout 8 @KUBECTL@ -n "$3" get pods -o "jsonpath={range .items[*]}$row|{$state.state.waiting.reason}{\"\\n\"}{end}" |
    awk -F '|' -v kind="$1" -v name="$2" '
      $5 == (kind == "Deployment" ? name "-" $6 : name) && $2 && $3 != "True" && !$4 && !seen[$2]++ {
        print $2, $1, ($7 == "Error" ? "CrashLoopBackOff" : $7 ? $7 : $8 ? $8 : "NotReady")
      }' | head -n 3
}
names='@NAMES@' gateway=@GATEWAY@
for name in $names; do
  wanted=$(objects_of "$(manifest_of "$name")" < /dev/null)
  ## Without any of its objects, the owner has removed the add-on.
  found=$(echo "$wanted" | grep . | ask_for) || continue
  [ "$found" ] || continue
  if [ "$name" = "$gateway" ]; then
    account=$(echo "$found" | awk '$1 == "DaemonSet" { print $3 ":" $4; exit }')
    [ -z "$account" ] || forbidden_routes "$account" | sed -n "s/^./forbidden $name &/p"
    echo "$found" | awk -v name="$name" -v address=@ADDRESS@ '
      $1 == "DaemonSet" && $9 == "traefik-providers" { sub(/.*=|<none>/, "", $10); if ($10 != address) print "publishes", name }'
  fi
  echo "$wanted" | awk '{ print $2, $3 }' | grep -vxF "$(echo "$found" | awk '{ print $1, $2 }')" | sed "s/^/missing $name /; q"
  ## No restart brings back the pods of a node that is down.
  echo "$found" | awk '$7 + $8 < $5 + $6 { print $1, $2, $3; exit }' | while read -r kind workload namespace; do
    ! timeout 8 @KUBECTL@ get nodes | grep -q NotReady || break
    ! waits_for_node "$name" || break
    failing_pods "$kind" "$workload" "$namespace" | sed "s|^|pod $name |" | grep . || echo "short $name $kind $workload"
  done
done
