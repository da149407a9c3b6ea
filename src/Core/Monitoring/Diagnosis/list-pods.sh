. environment.sh
. query-function.sh
pod='{{.metadata.namespace}}|{{.metadata.name}}|{{or .spec.nodeName ""}}|{{.metadata.creationTimestamp}}|{{.status.phase}}'
pod=$pod'|{{if .metadata.deletionTimestamp}}Terminating{{else}}{{or .status.reason "" | urlquery}}{{end}}'
pod=$pod'|{{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}'
pod=$pod'|{{or .status.message "" | printf "%.800s" | urlquery}}'
pod=$pod'{{range .status.conditions}}{{if eq .type "PodScheduled"}}{{or .message "" | printf "%.800s" | urlquery}}{{end}}{{end}}'
## Without the message of a terminated container: it can be the end of its log, which Viewers must not see.
container='{{.name}}|{{.ready}}|{{.restartCount}}|{{or .state.waiting.reason .state.terminated.reason "" | urlquery}}'
container=$container'|{{or .state.waiting.message "" | printf "%.800s" | urlquery}}|{{with or .state.terminated .lastState.terminated}}'
container=$container'{{.exitCode}}|{{or .reason "" | urlquery}}|{{or .finishedAt ""}}{{else}}||{{end}}'
pod="$pod{{range .status.initContainerStatuses}} $container|Init:{{end}}{{range .status.containerStatuses}} $container|{{end}}"
pods=$(for scope in @SCOPES@; do list "$pod" pods "$scope" --field-selector=@SELECTOR@; done) || exit 1
## The limit keeps those that are not ready, then those with restarts. Evictions can leave thousands that have ended.
printf '%s\n' "$pods" |
  awk -F '|' '{ print ($5 == "Failed" || $5 == "Succeeded" ? 3 : $7 != "True" ? 0 : $0 ~ /[|]true[|][1-9]/ ? 1 : 2) $0 }' |
  sort | awk 'NR <= @COUNT@ && (size += length($0)) < 1000000 { print substr($0, 2) }'
