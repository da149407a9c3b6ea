. environment.sh
. pods-function.sh
. evict-function.sh
# A copy of a pod passes admission like its replacement. Only then does the API server find that it exists.
create_again() {
  copy=$(@KUBECTL@ -n "${1%/*}" get pod "${1#*/}" -o json) || return 1
  printf '%s\n' "$copy" | awk '
    /^ *"kubernetes.io\/config.mirror": / { mirror = 1 }
    /^        "resourceVersion": / || !mirror && /^        "nodeName": / { sub(/: "[^"]*"/, ": \"\"") }
    /^        "ephemeralContainers": /, /^        \]/ { next }
    { print }' | @KUBECTL@ create --raw "/api/v1/namespaces/${1%/*}/pods?dryRun=All" -f -
}
ask() {
  said=$("$1" "$2" "$3" dry 2>&1) || case $said in
    *'(NotFound)'* | *'(Conflict)'* | *'(AlreadyExists)'* | *'being terminated'*) ;;
    # Only the copy is refused: it counts for quotas twice, and already has what webhooks and the API server add.
    *'exceeded quota'* | *'Duplicate value'* | *'exists in both '*) ;;
    *'does not support dry run'* | *'The connection to '* | *'Unable to connect '* | *etcdserver:* | *'(Timeout)'*) echo "unasked $2" ;;
    *) printf '%s %s|%s|%s|%s\n' "$1" "$2" "$4" "$5" "$(one_line "$said")" ;;
  esac
}
all=$(pods) || exit 1
end=$(($(date +%s) + 60))
# One pod stands for all equal ones of its controller. Evictions come first, because the time may not suffice for everything.
printf '%s\n' "$all" | awk -F '|' -v OFS='|' -v nodes=' @NODES@ ' -v upgrade=@UPGRADE@ '
  { owner = substr($1, 1, index($1, "/")) $7; pod = $1 OFS $2 OFS ($7 == "" ? $1 : owner) OFS $5 }
  ## kubeadm waits for the mirror pods of the control plane, and replaces the pods of its add-ons.
  upgrade && $7 != "" && match($1, /^kube-system\/(kube-apiserver|kube-proxy|coredns)-/) && !own[RLENGTH]++ { new[owner] = pod }
  NF < 9 || !index(nodes, " " $6 " ") { next }
  $3 == "overdue" && $4 != "" { print "held", $1 " " $4 }
  $3 == "alone" && $1 !~ /^kube-system\/coredns-/ { print "alone", $1 }
  $3 == "running" { new[owner] = pod; if ($8 != "") print "local", $1 }
  ($3 == "running" || $3 == "alone") && !seen[owner, $5, $9]++ { print "evict", pod }
  END { for (owner in new) print "create_again", new[owner] }' | {
  count=0
  while IFS='|' read -r what pod uid owner labels; do
    if [ -z "$uid" ]; then echo "$what $pod"
    elif [ "$(date +%s)" -ge "$end" ]; then echo "unasked $pod"
    else
      ask "$what" "$pod" "$uid" "$owner" "$labels" &
      count=$((count + 1))
      [ $((count % 6)) != 0 ] || wait
    fi
  done
  wait
}
. disruption-budgets.sh
