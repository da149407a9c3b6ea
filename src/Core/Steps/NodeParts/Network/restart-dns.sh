k() { @KUBECTL@ -n kube-system "$@"; }
# Pods that wait for a pod network would only wait again.
[ "$(k get pods -l k8s-app=kube-dns --field-selector status.phase=Running -o name)" ] || exit 0
[ "$(k get deployment coredns --ignore-not-found -o name)" ] || exit 0
k rollout restart deployment/coredns
# The test that follows says whether the restart has helped.
k rollout status deployment/coredns --timeout 45s || :
