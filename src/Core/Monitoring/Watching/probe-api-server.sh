## Prints "api" and the HTTP status of an API server's /readyz, after "lacks etcd" if its check of etcd fails.
. environment.sh
ask() {
  curl -s -w '\napi %{http_code}\n' --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --connect-timeout 4 --max-time 6 \
    "$@" "https://@ADDRESS@:@PORT@/readyz"
}
answer=$(ask) || :
## A cluster may refuse anonymous requests. Only masters have this certificate.
client=/etc/kubernetes/pki/apiserver-kubelet-client
case $answer in
  *'api 40'[13]) [ ! -e "$client.crt" ] || answer=$(ask --cert "$client.crt" --key "$client.key") || : ;;
esac
case $answer in *'[-]etcd'*) echo 'lacks etcd' ;; esac
echo "api ${answer##*api }"
