## Prints "deleted FILE" or "restored FILE" for the files in Kubernetes' folders that neither Kubernetes nor the panel has written.
. environment.sh
. node-files-function.sh
before=/var/lib/clusterpanel/before
# Cleaning skips a host that the panel has never changed.
[ -e "$before/done" ] || [ -e /etc/kubernetes/kubelet.conf ] || exit 0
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
    find "$entry" -path '/etc/kubernetes/tmp/kubeadm-*' -type d -prune -o \( -type f -o -type l \) -print
  done
}
files 2>/dev/null | grep -avxF -e "$(node_files)" | sort | head -n @MOST@ | while IFS= read -r file; do
  if [ "$(existing "$before/files$file")" ]; then printf 'restored %s\n' "$file"; continue; fi
  case $file in
    # kubeadm empties these folders. Elsewhere, a file stays if it is older than the cluster.
    /etc/kubernetes/pki/* | /etc/kubernetes/manifests/* | /var/lib/kubelet/*) ;;
    *) if grep -qsxF -- "$file" "$before/trees"; then continue; fi ;;
  esac
  printf 'deleted %s\n' "$file"
done
