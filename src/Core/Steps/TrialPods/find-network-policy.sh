. environment.sh
in_system() { timeout 8 @KUBECTL@ -n kube-system "$@" 2> /dev/null; }
## Expressions only narrow a selector, so without them no policy is missed.
# shellcheck disable=SC2016 # a template of kubectl
selecting_policy() {
  labels='{{range $key, $value := .spec.podSelector.matchLabels}},{{$key}}={{$value}}{{end}}'
  in_system get networkpolicies.networking.k8s.io -o "go-template={{range .items}}{{.metadata.name}} $labels{{\"\\n\"}}{{end}}" |
    while read -r name selector; do
      if [ -z "$selector" ] || [ "$(in_system get pods -l "@PODS@$selector" -o name)" ]; then echo "networkpolicy/$name"; break; fi
    done
}
## Pod networks have their own kinds, with selectors that only they understand.
other_policy() {
  kinds=$(in_system api-resources -o name | grep 'networkpolicies\.' | grep -vx networkpolicies.networking.k8s.io | xargs | tr ' ' ,)
  [ -z "$kinds" ] || in_system get "$kinds" -o name
}
{ selecting_policy | grep . || other_policy; } | sed 's/^/policy /; q'
