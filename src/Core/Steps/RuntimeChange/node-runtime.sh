state=$(@KUBECTL@ get node @NODE@ \
  -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion} Ready={.status.conditions[?(@.type=="Ready")].status}') || exit 1
echo "$state"
case $state in containerd://*=True) ;; *) exit 1 ;; esac
