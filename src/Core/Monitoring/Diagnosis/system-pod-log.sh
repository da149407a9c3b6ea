. environment.sh
. query-function.sh
query logs --namespace=@NAMESPACE@ --container=@CONTAINER@ --previous=@PREVIOUS@ --tail=@LINES@ --limit-bytes=500000 @POD@
