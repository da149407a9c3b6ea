. environment.sh
. query-function.sh
condition='{{urlquery .type}}|{{urlquery .status}}|{{or .reason "" | urlquery}}|{{or .message "" | urlquery}}|{{or .lastTransitionTime ""}}'
list "{{range .status.conditions}}$condition{{println}}{{end}}" nodes --field-selector=metadata.name=@NODE@
