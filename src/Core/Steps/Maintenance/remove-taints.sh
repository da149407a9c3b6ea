taints=$(@KUBECTL@ get node @NODE@ -o 'jsonpath={range .spec.taints[*]}{.key}{":"}{.effect}{" "}{end}')
set -- @TAINTS@
for taint in "$@"; do
  case " $taints" in *" $taint "*) @KUBECTL@ taint node @NODE@ "$taint-" ;; esac
done
