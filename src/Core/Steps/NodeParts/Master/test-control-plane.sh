## etcd has a test of its own. A cluster may refuse anonymous requests.
client=/etc/kubernetes/pki/apiserver-kubelet-client
! is_unhealthy 'https://@ADDRESS@:@PORT@/readyz?exclude=etcd&exclude=etcd-readiness' -k --cert $client.crt --key $client.key ||
  echo unhealthy kube-apiserver &
! is_unhealthy https://127.0.0.1:10257/healthz -k || echo unhealthy kube-controller-manager &
! is_unhealthy https://127.0.0.1:10259/healthz -k || echo unhealthy kube-scheduler
wait
