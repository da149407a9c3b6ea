said=$(@KUBECTL@ delete node @NODE@ --ignore-not-found --timeout=15s 2>&1) || {
  node=$(@KUBECTL@ get node @NODE@ --ignore-not-found \
    -o 'jsonpath={.metadata.deletionTimestamp}|{.metadata.finalizers[*]}')
  case $node in
    ?*'|'?*) echo "the Node @NODE@ is deleted, but still has the finalizers ${node#*|}"; exit @HELD@ ;;
    ?*) printf '%s\n' "$said" >&2; exit 1 ;;
  esac
}
printf '%s\n' "$said"
