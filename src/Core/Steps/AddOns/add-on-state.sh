. environment.sh
. waits-for-node-function.sh
! waits_for_node @NAME@ || exit 0
k() { @KUBECTL@ "$@"; }
field() { k -n "$namespace" get "$kind/$name" -o "jsonpath=$1"; }
condition() { field "{.status.conditions[?(@.type==\"$1\")].$2}"; }
is() { [ "$(condition "$1" status)" = True ]; }
rolled_out() {
  case $(k -n "$namespace" rollout status --watch=false "$kind/$name" 2>&1) in
    *'successfully rolled out'* | *'roll out complete'* | *'rolling update complete'*) ;;
    *'only available for RollingUpdate'*)
      field '{.status.observedGeneration},{.spec.replicas}{.status.desiredNumberScheduled},{.status.readyReplicas}{.status.numberReady}' |
        awk -F , '{ ready = $1 && $2 == $3 + 0 } END { exit !ready }' ;;
    *) return 1 ;;
  esac
}
why() {
  if [ "$kind" = APIService ]; then condition Available message; return; fi
  condition ReplicaFailure message
  waiting='{.status.initContainerStatuses[*].state.waiting.message} {.status.containerStatuses[*].state.waiting.message}'
  k -n "$namespace" get pods -o "jsonpath={range .items[*]}{.metadata.name}: $waiting {.status.conditions[-1:].message}{\"\\n\"}{end}" |
    awk -v name="$name" 'index($1, name) == 1 && NF > 1 { $1 = $1; print substr($0, 1, 400); exit }'
}
# A Job can delete itself when it ends.
objects=$(k get -f @MANIFEST@ --ignore-not-found --no-headers \
  -o custom-columns=A:.apiVersion,K:.kind,S:.metadata.namespace,N:.metadata.name) || exit 1
echo "$objects" | sed 's/<none>/default/' | while read -r api kind namespace name; do
  case ${api%/*}/$kind in
    apps/Deployment | apps/DaemonSet | apps/StatefulSet) rolled_out ;;
    apiregistration.k8s.io/APIService) is Available ;;
    batch/Job) is Complete ;;
    v1/Pod) is Ready || [ "$(field '{.status.phase}')" = Succeeded ] ;;
  esac || { echo "$kind $name is not ready. $(why 2> /dev/null)" >&2; exit 1; }
done
