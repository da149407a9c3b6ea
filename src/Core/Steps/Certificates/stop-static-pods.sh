## Stops the containers of the control plane and of etcd at once.
. container-functions.sh
. stop-container-function.sh
for program in kube-scheduler kube-controller-manager kube-apiserver etcd; do
  running "$program" | while read -r container; do stop_container 0 "$container" || :; done
done
