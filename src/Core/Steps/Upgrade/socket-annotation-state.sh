## Reads: $nodes
@FIND@
echo "${nodes:+the annotation is missing or outdated on $nodes}"
