. environment.sh
. query-function.sh
## --limit-bytes would drop the last lines, not the first.
log=$(query logs --namespace=@NAMESPACE@ --container=@CONTAINER@ --previous=@PREVIOUS@ --tail=@LINES@ @POD@) || exit 1
printf '%s\n' "$log" | cut -c 1-4000
