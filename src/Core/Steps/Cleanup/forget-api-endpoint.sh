status=$(@KUBECTL@ -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterStatus}')
case "$status" in *"  @NODE@:"*) ;; *) exit 0 ;; esac
# Removes the key of this node and the lines below it. The patch needs the text as a JSON string.
patch=$(echo "$status" | awk -v node='  @NODE@:' '
  /^  [^ ]/ { skip = ($0 == node) }
  /^[^ ]/ { skip = 0 }
  !skip { gsub(/["\\]/, "\\\\&"); printf "%s\\n", $0 }')
@KUBECTL@ -n kube-system patch configmap kubeadm-config --type merge \
  -p "{\"data\":{\"ClusterStatus\":\"$patch\"}}"
