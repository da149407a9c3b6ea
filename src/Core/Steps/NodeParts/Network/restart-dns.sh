k() { @KUBECTL@ -n kube-system "$@"; }
[ "$(k get deployment coredns --ignore-not-found -o name)" ] || exit 0
k rollout restart deployment/coredns
# The test that follows says whether the restart has helped.
k rollout status deployment/coredns --timeout 45s || :
