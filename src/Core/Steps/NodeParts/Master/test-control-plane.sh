## etcd has a test of its own. A cluster may refuse anonymous requests.
client=/etc/kubernetes/pki/apiserver-kubelet-client
! is_unhealthy 'https://@ADDRESS@:@PORT@/readyz?exclude=etcd&exclude=etcd-readiness' -k --cert $client.crt --key $client.key ||
  echo unhealthy kube-apiserver &
! is_unhealthy https://127.0.0.1:10257/healthz -k || echo unhealthy kube-controller-manager &
## A scheduler that cannot read the cluster passes /healthz. Before 1.31, it has no /readyz.
if is_unhealthy https://127.0.0.1:10259/healthz -k || is_unhealthy https://127.0.0.1:10259/readyz -k; then
  echo unhealthy kube-scheduler
fi
## One whose certificate expires while it runs passes both, and only its log tells.
for program in kube-controller-manager kube-scheduler; do
  # shellcheck disable=SC2012 # kubelet has chosen the names
  log=$(ls -Lt /var/log/pods/kube-system_"$program"-*/"$program"/*.log | head -n 1)
  [ "$log" ] || continue
  [ "$(find -L "$log" -mmin -1)" ] || continue
  [ "$(tail -n 6 "$log" | grep -c Unauthorized)" -lt 3 ] || echo "refused $program"
done
wait
