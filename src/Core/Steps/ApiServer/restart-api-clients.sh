systemctl restart kubelet
@CHANGE_PODS@
@KUBECTL@ -n kube-system delete pod -l k8s-app=kube-proxy \
  --field-selector spec.nodeName=@NODE@ --wait=false
