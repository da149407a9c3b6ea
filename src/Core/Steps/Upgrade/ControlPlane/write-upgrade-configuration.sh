. upgrade-configuration-functions.sh
rewrite() { if [ "$1" = kubeadm-config ]; then for_cluster; else for_kubelet; fi; }
change_map() {
  # With the resourceVersion, the patch does not overwrite newer changes.
  version=$(kube_system get configmap "$1" -o 'jsonpath={.metadata.resourceVersion}')
  text=$(read_map "$1" "$2" | rewrite "$1" | sed 's/["\\]/\\&/g; s/$/\\n/' | tr -d '\n')
  case $text in *apiVersion:*) ;; *) echo "the ConfigMap $1 has no configuration" >&2; exit 1 ;; esac
  kube_system patch configmap "$1" --type merge -p "{\"metadata\":{\"resourceVersion\":\"$version\"},\"data\":{\"$2\":\"$text\"} }"
}
change_map kubeadm-config ClusterConfiguration
if [ "$allows_cgroup_v1" ]; then change_map kubelet-config kubelet; fi
