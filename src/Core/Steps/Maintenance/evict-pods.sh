# To drain @NODE@, reads lines "NAMESPACE/NAME UID [dns]". Prints a line for each pod, and waits for the end of none.
. evict-function.sh
. dns-pods-function.sh
# shellcheck disable=SC2317,SC2329
delete() { @KUBECTL@ -n "${1%/*}" delete pod "${1#*/}" --wait=false --ignore-not-found; }
remove() {
  if said=$(@REMOVE@ "$1" "$2" 2>&1); then echo "pod $1 leaves"; return; fi
  printf '%s: %s\n' "$1" "$(one_line "$said")"
  return 1
}
label() { @KUBECTL@ -n kube-system label --overwrite pod "$@" >/dev/null; }
stays=@STAYS@
code=0
started=
while read -r pod uid dns; do
  if [ -z "$dns" ]; then
    remove "$pod" "$uid" &
    started="$started $!"
    continue
  fi
  ## Whether a pod of the DNS may go is decided here, under the master's lock, because several nodes can be drained at once.
  name=${pod#*/}
  list=$(dns_pods)
  if ! serves_alone "$list" "$name"; then
    remove "$pod" "$uid" || code=1
    continue
  fi
  code=1
  why='no other one is Ready'
  others=$(echo "$list" | grep -v "^$name|") || :
  if [ -z "$others" ]; then
    # Without this label, the only replica still serves, but its ReplicaSet starts another one.
    label "$name" pod-template-hash-
  elif ! echo "$others" | grep -qv '|Unschedulable$'; then
    # If the node stays in the cluster, so does the pod, and its ReplicaSet gets it back.
    case $stays:$name in yes:*-*-*) set=${name%-*}; label "$name" "pod-template-hash=${set##*-}" ;; esac
    why='no other node can run one'
    nowhere=@NOWHERE@
  fi
  echo "$pod: it is the last serving pod of the cluster's DNS, and $why"
done
for job in $started; do wait "$job" || code=1; done
exit "${nowhere:-$code}"
