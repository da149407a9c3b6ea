if @KUBECTL@ get nodes -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}' | grep -q True; then
  echo there
  exit 0
fi
why=$(@KUBECTL@ get node @NODE@ -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}')
case $why in *NetworkReady=false*) echo missing;; *) echo "$why";; esac
