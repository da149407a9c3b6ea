## Runs "kubeadm join" with the file join.yaml.
## Without --v=1, kubeadm does not say for five minutes why it cannot reach the cluster.
. watched-function.sh
. quiet-kubeadm.sh
watched kubeadm join --config join.yaml --v=1
