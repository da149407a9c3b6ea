. container-functions.sh
. stop-container-function.sh
mkdir -p /var/lib/clusterpanel/put-aside
for part in kube-apiserver kube-controller-manager kube-scheduler; do
  [ ! -e "/etc/kubernetes/manifests/$part.yaml" ] || mv -f "/etc/kubernetes/manifests/$part.yaml" /var/lib/clusterpanel/put-aside/
done
i=0
while curl -sk -o /dev/null --noproxy '*' --connect-timeout 1 --max-time 2 https://127.0.0.1:@PORT@/livez; do
  i=$((i + 1))
  # Normally, kubelet stops them. If it does not run, this does.
  if [ "$i" = 45 ]; then
    for part in kube-apiserver kube-controller-manager kube-scheduler; do
      running "$part" | while read -r container; do stop_container 10 "$container" 2>/dev/null || :; done
    done
  fi
  [ "$i" -lt 90 ] || { echo "the API server did not stop within 90 s" >&2; exit 1; }
  sleep 1
done
