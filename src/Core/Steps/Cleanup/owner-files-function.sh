## "owner_files" prints "deleted FILE" or "restored FILE" for the files in Kubernetes' folders that neither Kubernetes nor the panel has
## written. With $rejoins, it prints "carried FILE" for those that the host gets back after its cleaning.
. delete-functions.sh
. node-files-function.sh
before=/var/lib/clusterpanel/before
files() {
  for entry in /etc/kubernetes/* /etc/kubernetes/.[!.]* /var/lib/kubelet/* /var/lib/kubelet/.docker* /var/lib/etcd/*; do
    case $entry in
      */lost+found | *.clusterpanel | /etc/kubernetes/clusterpanel | /etc/kubernetes/renewed) continue ;;
      /var/lib/etcd/member | /var/lib/etcd/clusterpanel*) continue ;;
      # Another etcd keeps its folder.
      /var/lib/etcd/*) if grep -qxF -- "$entry" "$before/trees"; then continue; fi ;;
      /var/lib/kubelet/*)
        case ${entry##*/} in
          pods | plugins | plugins_registry | device-plugins | pod-resources | image_manager | *_state) continue ;;
        esac ;;
    esac
    [ "$(mounts_at "$entry")" ] || find "$entry" -name "$(printf '*\n*')" -prune -o \
      -path '/etc/kubernetes/tmp/kubeadm-*' -type d -prune -o \( -type f -o -type l \) -print || :
  done
}
is_carried() {
  case $1 in
    /var/lib/etcd/* | /etc/kubernetes/tmp/*) false ;;
    # A copy of a manifest would run instead of the new one.
    /etc/kubernetes/manifests/*) ! grep -qE '^ *name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$1" ;;
  esac
}
owner_files() {
  # Cleaning skips a host that the panel has never changed.
  [ -e "$before/done" ] || [ -e /etc/kubernetes/kubelet.conf ] || return 0
  files 2>/dev/null | grep -avxF -e "$(node_files)" | sort | while IFS= read -r file; do
    if [ "$rejoins" ] && is_carried "$file"; then printf 'carried %s\n' "$file"; continue; fi
    if [ "$(existing "$before/files$file")" ]; then printf 'restored %s\n' "$file"; continue; fi
    case $file in
      # kubeadm empties these folders. Elsewhere, a file stays if it is older than the cluster.
      /etc/kubernetes/pki/* | /etc/kubernetes/manifests/* | /var/lib/kubelet/*) ;;
      *) if grep -qsxF -- "$file" "$before/trees"; then continue; fi ;;
    esac
    printf 'deleted %s\n' "$file"
  done
}
