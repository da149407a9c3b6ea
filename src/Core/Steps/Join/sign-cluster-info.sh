read -r id
read -r signature
@KUBECTL@ -n kube-public patch configmap cluster-info --type merge -p "{\"data\":{\"jws-kubeconfig-$id\":\"$signature\"}}"
