@KUBECTL@ get node @NODE@ --ignore-not-found \
  -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}'
