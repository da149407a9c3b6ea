## Outside of the condition, a failure of kubectl ends the script. Otherwise, the node would stay cordoned.
mark=$(@KUBECTL@ get node @NODE@ --ignore-not-found -o 'jsonpath={.metadata.annotations.@MARK@}')
if [ "$mark" ]; then
  @KUBECTL@ uncordon @NODE@
  @KUBECTL@ annotate node @NODE@ @MARK@-
fi
