. environment.sh
## Unlike the API server's check, this one also fails during an alarm.
curl -s -o /dev/null -w 'etcd %{http_code}\netcd-seconds %{time_total}\n' --noproxy '*' --max-time 4 http://127.0.0.1:2381/health &
pki=/etc/kubernetes/pki
echo "certificates $(cat $pki/apiserver.crt $pki/etcd/server.crt $pki/etcd/peer.crt 2> /dev/null | sha256sum)"
. probe-api-server.sh
wait
