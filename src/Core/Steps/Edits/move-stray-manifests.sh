## Each name on standard input ends with a slash, the only character that it cannot have.
. static-pod-functions.sh
names=/$(cat) is_master='@IS_MASTER@'
aside=/etc/kubernetes/reverted-manifests/$(date -u +%Y%m%d-%H%M%S)
# A running kubelet would end the pod of a copy, although the manifest describes it too.
trap 'systemctl start kubelet' EXIT
trap 'exit 1' TERM
systemctl stop kubelet
for file in "$manifests"/*; do
  case $names in *"/${file##*/}/"*) mkdir -p "$aside"; mv "$file" "$aside/"; echo "${file##*/} is now in $aside" ;; esac
done
systemctl start kubelet
# The next master must not begin while kubelet replaces a pod here.
steady=0 end=$(($(date +%s) + 300))
while [ "$is_master" ] && [ "$steady" -lt 15 ]; do
  if listens 10250 && is_healthy kube-apiserver; then steady=$((steady + 1)); else steady=0; fi
  if [ "$(date +%s)" -ge "$end" ]; then
    [ ! -d "$aside" ] || mv "$aside"/* "$manifests/"
    echo "without these files, the API server is not ready after five minutes, so they are back" >&2
    exit 1
  fi
  sleep 1
done
