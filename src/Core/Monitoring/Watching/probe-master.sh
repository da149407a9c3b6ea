. environment.sh
## Unlike the API server's check, this one also fails during an alarm.
curl -s -o /dev/null -w 'etcd %{http_code}\n' --noproxy '*' --max-time 4 http://127.0.0.1:2381/health &
. probe-api-server.sh
wait
