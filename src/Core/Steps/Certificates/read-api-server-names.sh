configuration=$(
  @KUBECTL@ -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
) || exit 1
echo "$configuration" | awk '
  /^  certSANs:/ { on = 1; next }
  on && /^ *- / { gsub(/["'"'"']/, ""); print $2; next }
  { on = 0 }'
