@FIND@
echo "${nodes:+the annotation is missing on $nodes}"
