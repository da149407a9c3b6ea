fields='{.spec.unschedulable}|{.metadata.annotations.@MARK@}'
state=$(@KUBECTL@ get node @NODE@ -o "jsonpath=$fields") || exit 1
case $state in
  *'|true') echo marked ;;
  'true|') echo cordoned ;;
  *) echo schedulable ;;
esac
