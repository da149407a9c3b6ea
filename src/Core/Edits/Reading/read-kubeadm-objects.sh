. environment.sh
# kubectl tries several times if the API server is down.
xargs timeout 15 @KUBECTL@ -n kube-system get --ignore-not-found -o yaml \
  configmap/kubeadm-config configmap/coredns deployment/coredns service/kube-dns serviceaccount/coredns clusterrole/system:coredns \
  clusterrolebinding/system:coredns configmap/kube-proxy daemonset/kube-proxy serviceaccount/kube-proxy role/kube-proxy \
  rolebinding/kube-proxy clusterrolebinding/kubeadm:node-proxier
