. environment.sh
. query-function.sh
condition='{{urlquery .type}}|{{urlquery .status}}|{{or .reason "" | urlquery}}|{{or .message "" | printf "%.800s" | urlquery}}'
condition=$condition'|{{or .lastTransitionTime ""}}'
list "{{range .status.conditions}}$condition{{println}}{{end}}" nodes --field-selector=metadata.name=@NODE@
