. environment.sh
. query-function.sh
## Components that use events.k8s.io, such as the scheduler, leave lastTimestamp and count empty.
event='{{or .series.lastObservedTime .lastTimestamp .eventTime .metadata.creationTimestamp}}|{{or .series.count .count 1}}'
for field in involvedObject.kind involvedObject.namespace involvedObject.name reason message; do
  event="$event|{{or .$field \"\" | printf \"%.800s\" | urlquery}}"
done
events=$(list "$event" events --all-namespaces --field-selector=type=Warning) || exit 1
printf '%s\n' "$events" | sort | tail -n @COUNT@
