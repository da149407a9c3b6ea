. unavailable-nodes.sh
# Only a node with this mark is uncordoned afterwards. Somebody else may have cordoned it before. Without "=true", the mark is removed, also
# that of an earlier maintenance, because the node stays cordoned.
mark=@MARK@
## Outside of the condition, a failure of kubectl ends the script. Otherwise, it would look like a schedulable node.
unschedulable=$(@KUBECTL@ get node @NODE@ -o 'jsonpath={.spec.unschedulable}')
if [ "${mark%-}" != "$mark" ] || [ "$unschedulable" != true ]; then
  @KUBECTL@ annotate --overwrite node @NODE@ @MARK@
  @KUBECTL@ cordon @NODE@
fi
