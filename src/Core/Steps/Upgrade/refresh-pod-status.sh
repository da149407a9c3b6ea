## Makes kubelet report the state of this master's control plane pods.
# After its restart, kubelet can take a minute and a half to report that a pod is ready. It does so at once if the pod changes.
for annotation in clusterpanel-refresh=true clusterpanel-refresh-; do
  @KUBECTL@ -n kube-system annotate pods -l tier=control-plane --field-selector spec.nodeName=@NODE@ \
    --overwrite "$annotation" >/dev/null || :
done
