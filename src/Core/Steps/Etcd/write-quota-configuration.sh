@REWRITE@
# With the resourceVersion, the patch does not overwrite newer changes.
version=$(@READ@ 'jsonpath={.metadata.resourceVersion}')
configuration=$(@READ@ 'jsonpath={.data.ClusterConfiguration}')
text=$(printf '%s\n' "$configuration" | rewrite | sed 's/["\\]/\\&/g; s/$/\\n/' | tr -d '\n')
case "$text" in
  *quota-backend-bytes*) ;;
  *) echo "kubeadm's ConfigMap has no configuration of a local etcd" >&2; exit 1 ;;
esac
@KUBECTL@ -n kube-system patch configmap kubeadm-config --type merge \
  -p "{\"metadata\":{\"resourceVersion\":\"$version\"},\"data\":{\"ClusterConfiguration\":\"$text\"} }"
