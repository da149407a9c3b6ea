. dns-placement-functions.sh
has='{{range .tolerations}} {{or .key ""}}:{{or .effect "NoExecute"}}{{end}}{{if .affinity}} affinity{{end}}'
has=$(of_coredns "{{.spec.replicas}} {{.spec.strategy.type}}{{with .spec.template.spec}}$has{{end}} ")
patch='' affinity='@AFFINITY@'
add() { patch="$patch,{\"op\": \"add\", \"path\": \"/spec/template/spec/$1\", \"value\": $2}"; }
# The owner's own tolerations for these taints stay, and so does an own affinity.
case $has in *:*) ;; *) add tolerations '[]' ;; esac
for taint in @TAINTS@; do
  case $has in
    *" $taint:NoExecute "* | *" :NoExecute "*) ;;
    *) add tolerations/- '{"key": "'"$taint"'", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": @SECONDS@}' ;;
  esac
done
case $has in *" affinity "*) ;; *) [ -z "$affinity" ] || add affinity "$affinity" ;; esac
[ "$patch" ] || exit 0
# Such a rollout ends the last pod before the next one serves. A pod that has left its ReplicaSet serves meanwhile.
case $has in
  "1 "* | *" Recreate "*)
    pod=$(coredns_pods | awk -F '|' '$3 == "True" && $5 == "" && $6 != "" { pod = $1 } END { print pod }')
    dns label pod "$pod" pod-template-hash- clusterpanel-spare=true ;;
esac
dns patch deployment coredns --type=json -p "[${patch#,}]"
