## Reads: $nodes
@FIND@
for node in $nodes; do
  @KUBECTL@ annotate --overwrite node "$node" @ANNOTATION@
done
