## Makes the requests of a join with a token like the join's own. Exits with 10, and the refusal as its last line, if one fails.
. within-function.sh
refuse() { echo "$said" | grep . | tail -n 1 | cut -c 1-400 >&2; exit 10; }
work=$(mktemp -d /run/clusterpanel-token.XXXXXX)
token=
trap 'rm -rf "$work"; [ -z "$token" ] || @KUBEADM@ token delete "${token%.*}" > /dev/null 2>&1 || :' EXIT
token=$(@KUBEADM@ token create --ttl 2m 2> "$work/said") || { said=$(grep -v '^To see the stack trace' "$work/said"); refuse; }
server=$(@KUBECTL@ config view --minify -o 'jsonpath={.clusters[0].cluster.server}')
cat > "$work/config" <<KUBECONFIG
current-context: join
contexts: [{name: join, context: {cluster: join, user: join}}]
clusters: [{name: join, cluster: {server: "$server", certificate-authority: /etc/kubernetes/pki/ca.crt}}]
users: [{name: join, user: {token: "$token"}}]
KUBECONFIG
ask() { said=$(kubectl --kubeconfig "$work/config" --cache-dir "$work/cache" --request-timeout=10s "$@" 2>&1); }
may() { ask auth can-i "$@" || { said="it may not $*"; refuse; }; }
# The API server needs a moment to learn of a new token.
within 10 ask get --raw /api || refuse
for name in kubeadm-config @KUBELET_CONFIG@; do
  ask get --raw "/api/v1/namespaces/kube-system/configmaps/$name" || refuse
done
! @READS_NODES@ || may get nodes
may create certificatesigningrequests.certificates.k8s.io
may create certificatesigningrequests.certificates.k8s.io --subresource nodeclient
echo "A join's token can read and request all that it needs."
