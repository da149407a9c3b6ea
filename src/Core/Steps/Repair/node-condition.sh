ready='.status.conditions[?(@.type=="Ready")]'
@KUBECTL@ get node @NODE@ --ignore-not-found -o "jsonpath={$ready.status} {$ready.lastTransitionTime} {$ready.message}" | cut -c 1-400
