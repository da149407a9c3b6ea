## Exits with 1, and prints why, unless this master's API server is ready.
address=$(
  sed -n 's/^ *- "\{0,1\}--advertise-address=\([^"]*\)"\{0,1\}$/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
)
[ -n "$address" ] || { echo "this host has no API server"; exit 1; }
ask() {
  curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --connect-timeout 2 --max-time 5 \
    "$@" "https://$address:@PORT@/readyz"
}
code=$(ask) || :
case $code in
  401 | 403)
    client=/etc/kubernetes/pki/apiserver-kubelet-client
    code=$(ask --cert "$client.crt" --key "$client.key") || : ;;
esac
[ "$code" = 200 ] || { echo "/readyz returns $code"; exit 1; }
