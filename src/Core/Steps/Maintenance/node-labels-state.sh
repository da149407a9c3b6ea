list=$(@KUBECTL@ get node @NODE@ --no-headers --show-labels) || exit 1
taints=$(@KUBECTL@ get node @NODE@ -o 'jsonpath={range .spec.taints[*]}{.key}{":"}{.effect}{"="}{.value}{","}{end}') || exit 1
## "different LIST WORD..." prints the words that do not hold for a list of names with values. A hyphen at the end means: not in the list.
different() {
  there=",$1,"
  shift
  for word in "$@"; do
    case $word in
      *-) case $there in *",${word%-}="*) echo "$word" ;; esac ;;
      *) case $there in *",$word,"*) ;; *) echo "$word" ;; esac ;;
    esac
  done
}
# The labels are the last column.
left=$({ different "${list##* }" @LABELS@; different "$taints" @TAINTS@; } | tr '\n' ' ')
if [ -z "$left" ]; then echo right; else echo "not yet as requested: $left"; fi
