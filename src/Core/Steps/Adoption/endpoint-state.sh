. endpoint-functions.sh
with_endpoint kube-public cluster-info
[ "$now" = "$wanted" ] || { echo "cluster-info has another server"; exit 0; }
with_endpoint kube-system kube-proxy
if [ "$now" != "$wanted" ] || [ -e $restart_mark ]; then echo "kube-proxy uses another server"; else echo right; fi
