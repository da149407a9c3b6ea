. environment.sh
. pods-function.sh
. evict-function.sh
# A copy of a pod passes admission like its replacement. Only then does the API server find that it exists.
# With a generateName, old API servers report that as a timeout.
create_again() {
  copy=$(@KUBECTL@ -n "${1%/*}" get pod "${1#*/}" -o json) || return 1
  printf '%s\n' "$copy" | awk '
    /^ *"kubernetes.io\/config.mirror": / { mirror = 1 }
    /^        "(resourceVersion|generateName)": / || !mirror && /^        "nodeName": / { sub(/: "[^"]*"/, ": \"\"") }
    /^        "ephemeralContainers": /, /^        \]/ { next }
    { print }' | @KUBECTL@ create --raw "/api/v1/namespaces/${1%/*}/pods?dryRun=All" -f -
}
# The copy counts for a quota twice. The replacement exceeds it only if the pods that exist do so already.
is_overdrawn() {
  printf '%s\n' "$1" | sed -n 's/.*exceeded quota.*, used: \([^ ]*\), limited: \([^ ]*\).*/\1,\2/p' | tr , '\n' | awk -F = '
    function amount(text, unit) {
      unit = text
      sub(/^[0-9.]+/, "", unit)
      return text * (unit == "m" ? 0.001 : unit == "" ? 1 : (unit ~ /i/ ? 1024 : 1000) ^ index("KMGTPE", toupper(substr(unit, 1, 1))))
    }
    ($1 in used) && used[$1] > amount($2) { found = 1 }
    { used[$1] = amount($2) }
    END { exit !found }'
}
# Prints "refused" for an answer that lasts, "unasked" for one that only means "ask again", and nothing if the pod can move.
verdict() {
  case $1 in
    # Only the copy is refused: it already has what webhooks and the API server add.
    *'Duplicate value'* | *'exists in both '*) ;;
    *'denied the request'* | *'denied request'* | *'failed calling '*webhook* | *'disruption budget'*) echo refused ;;
    *'(NotFound)'* | *'(Conflict)'* | *'(AlreadyExists)'* | *'being terminated'*) ;;
    *'exceeded quota'*) if is_overdrawn "$1"; then echo refused; fi ;;
    *'Timeout)'* | *'(TooManyRequests)'* | *'(ServiceUnavailable)'* | *'an error on the server'* | *etcdserver:* | *'rpc error'* | \
      *'timed out'* | *'deadline exceeded'* | *'context canceled'* | *'not yet ready'* | *'status unknown for quota'* | \
      *'has been modified'* | *'does not support dry run'*) echo unasked ;;
    *'Error from server'* | *' is invalid'*) echo refused ;;
    # kubectl got no answer.
    *) echo unasked ;;
  esac
}
ask() {
  said=$("$1" "$2" "$3" dry 2>&1) || case $(verdict "$said") in
    unasked) echo "unasked $2" ;;
    refused) printf '%s %s|%s|%s|%s\n' "$1" "$2" "$4" "$5" "$(one_line "$said")" ;;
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
  $3 == "running" { new[owner] = pod }
  ## The plans of other changes ask for this risk themselves, also if their drains are forced.
  upgrade && ($3 == "running" || $3 == "alone") && $8 != "" { print "empty-dir", pod }
  ($3 == "running" || $3 == "alone") && !seen[owner, $5, $9]++ { print "evict", pod }
  END { for (owner in new) print "create_again", new[owner] }' | {
  count=0
  while IFS='|' read -r what pod uid owner labels; do
    if [ "$what" = empty-dir ]; then echo "$what $pod|$labels"
    elif [ -z "$uid" ]; then echo "$what $pod"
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
