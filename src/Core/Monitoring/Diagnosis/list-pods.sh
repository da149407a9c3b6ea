. environment.sh
. query-function.sh
pod='{{.metadata.namespace}}|{{.metadata.name}}|{{or .spec.nodeName ""}}|{{.metadata.creationTimestamp}}|{{.status.phase}}'
pod=$pod'|{{if .metadata.deletionTimestamp}}Terminating{{else}}{{or .status.reason "" | urlquery}}{{end}}'
pod=$pod'|{{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}|{{or .status.message "" | urlquery}}'
pod=$pod'{{range .status.conditions}}{{if eq .type "PodScheduled"}}{{or .message "" | urlquery}}{{end}}{{end}}'
## Without the message of a terminated container: it can be the end of its log, which Viewers must not see.
container='{{.name}}|{{.ready}}|{{.restartCount}}|{{or .state.waiting.reason .state.terminated.reason "" | urlquery}}'
container=$container'|{{or .state.waiting.message "" | printf "%.800s" | urlquery}}|{{with or .state.terminated .lastState.terminated}}'
container=$container'{{.exitCode}}|{{or .reason "" | urlquery}}|{{or .finishedAt ""}}{{else}}||{{end}}'
pod="$pod{{range .status.initContainerStatuses}} $container|Init:{{end}}{{range .status.containerStatuses}} $container|{{end}}"
for scope in @SCOPES@; do list "$pod" pods "$scope" --field-selector=@SELECTOR@; done
