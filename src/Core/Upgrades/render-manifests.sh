## Prints a master's manifests, and those that kubeadm writes from the cluster's configuration. Each follows a line "# SOURCE COMPONENT".
. environment.sh
. for-master-function.sh
manifests=/etc/kubernetes/manifests
for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  [ -f "$manifests/$component.yaml" ] || continue
  echo "# host $component"
  grep -v '^ *#' "$manifests/$component.yaml"
done
failed() { printf '# failed\n%s\n' "$1"; exit 0; }
cluster=$(@KUBECTL@ -n kube-system get configmap kubeadm-config \
  -o 'jsonpath={.data.ClusterConfiguration}') || failed 'kubectl cannot read the ConfigMap kubeadm-config'
# After the first master's upgrade, the configuration can have a format that the kubeadm of the others does not know.
earlier=$(printf '%s\n' "$cluster" | awk '
  /^apiVersion:/ { if (!sub(/v1beta3/, "v1beta2")) sub(/v1beta4/, "v1beta3") }
  arguments && /^ *- name: / { name = $3; next }
  name != "" { sub(/value:/, name ":"); name = ""; print; next }
  /^ *[A-Za-z]+:/ { arguments = /extraArgs:/ }
  { print }')
render() {
  ## A custom build of kubeadm can report any version.
  version=$("${1%/*}/kubelet" --version)
  # kubeadm always writes to the directory of the manifests. It gets an empty one that no other process sees.
  # shellcheck disable=SC2016
  for_master "${version##* }" "$2" |
    unshare -m sh -ec '
      mount --make-rprivate /
      mount -n -t tmpfs tmpfs "$2"
      cd "$2"
      cat > .config
      said=$("$1" init phase control-plane all --config .config 2>&1 && "$1" init phase etcd local --config .config 2>&1) ||
        { printf "%s\n" "$said" | grep -v "^To see the stack trace" | tail -n 1; exit 1; }
      for file in *.yaml; do echo "# kubeadm ${file%.yaml}"; cat "$file"; done' sh "$1" "$manifests" 2>&1
}
# In an incomplete upgrade, some manifests are from the kubeadm of the new package.
for kubeadm in /usr/bin/kubeadm /var/lib/clusterpanel/package/*/kube/bin/kubeadm; do
  if [ "$kubeadm" != /usr/bin/kubeadm ] && { [ ! -x "$kubeadm" ] || cmp -s "$kubeadm" /usr/bin/kubeadm; }; then continue; fi
  if text=$(render "$kubeadm" "$cluster") || { error=$text; text=$(render "$kubeadm" "$earlier"); }; then
    printf '%s\n' "$text"
  elif [ "$kubeadm" = /usr/bin/kubeadm ]; then
    failed "$error"
  fi
done
