## "put FOLDER" replaces objects of the add-on, "rolls_out" fails with $reason if its pods do not come up, and "go_back" undoes a change.
## The folder $previous has the objects from before the change.
## Sets: $previous $reason
. forget-previous-function.sh
# Objects of another version must never come back.
previous=/var/lib/clusterpanel/kubeadm/previous-@NAME@-@VERSION@
kube_system() { @KUBECTL@ -n kube-system "$@"; }
field() { kube_system get "$1" @NAME@ --ignore-not-found -o "jsonpath={$2}"; }
pods() {
  kube_system get pods -l k8s-app=@LABEL@ -o "jsonpath={range .items[*]}{.metadata.name} $1{\"\\n\"}{end}"
}
put() {
  data=$(field configmap .data) && generation=$(field @WORKLOAD@ .metadata.generation) || return
  for object in "$1"/*.yaml; do [ ! -e "$object" ] || kube_system replace -f "$object" || return; done
  # Only new pods are sure to read the new ConfigMap.
  if [ "$data" != "$(field configmap .data)" ] && [ "$generation" = "$(field @WORKLOAD@ .metadata.generation)" ]; then
    kube_system rollout restart @WORKLOAD@/@NAME@
  fi
}
new_pods() { pods "$1" | awk 'FILENAME != "-" { old[$1]; next } !($1 in old)' "$previous/pods" -; }
rolls_out() {
  # Until a pod network is installed, nothing can be seen.
  ready=$(kube_system get nodes -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}') || ready=True
  case $ready in *True*) ;; *) return 0 ;; esac
  steady=0 stalled=0 progress='' crashed=''
  while [ "$stalled" -lt 90 ]; do
    status=$(kube_system rollout status @WORKLOAD@/@NAME@ --watch=false 2>&1) || :
    if [ "$status" = "$progress" ]; then stalled=$((stalled + 1)); else progress=$status stalled=0; echo "$status"; fi
    case $status in *'successfully rolled out'* | *'only available for RollingUpdate'*) steady=$((steady + 1)) ;; *) steady=0 ;; esac
    crashed=$(new_pods '{.status.containerStatuses[*].restartCount}' | awk '{ for (i = 2; i <= NF; i++) if ($i >= 2) pod = $1 }
      END { print pod }')
    [ -z "$crashed" ] || break
    # kube-proxy has no probe, so it is ready until it exits.
    [ "$steady" -lt 5 ] || return 0
    sleep 2
  done
  if [ "$crashed" ]; then
    reason="$crashed exits again and again: $(last_words_of "$crashed")"
  else
    why=$(new_pods '{.status.conditions[?(@.status=="False")].message} {..state.waiting.message}' | awk 'NF > 1' | tail -n 1)
    reason="$status ${why:-Check that all nodes are Ready.}"
  fi
  return 1
}
last_words_of() {
  kube_system get pod "$1" -o 'jsonpath={..lastState.terminated.reason} {..lastState.terminated.message}'
  kube_system logs "$1" --all-containers --tail=300 2>&1 | awk '
    /^([EF][0-9]+ |[Ee]rror: |panic: |flag provided)/ { error = $0; sub(/^[EF][0-9]+ [^]]*\] /, "", error) }
    NF { last = $0 }
    END { print error == "" ? last : error }'
}
go_back() {
  [ -d "$previous" ] || return 0
  echo "@NAME@ rolls back to its previous settings"
  put "$previous"
  for object in "$previous"/created/*.yaml; do [ ! -e "$object" ] || kube_system delete --ignore-not-found --wait=false -f "$object"; done
  pods '' > "$previous/pods"
  [ ! -e "$previous/@PREFIX@@WORKLOAD@.yaml" ] || rolls_out || echo "it is not back yet: $reason" >&2
  forget_previous
}
