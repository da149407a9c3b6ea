## Prints "kubelet NODE ERROR" for each kubelet that this master's API server cannot reach. The caller waits for the background jobs.
## As for kubectl exec, an upgrade makes the API server open a new connection; an open one passes most firewalls. kubelet answers 404.
client=/etc/kubernetes/pki/apiserver-kubelet-client
server=$(sed -n 's/.*--advertise-address=\([0-9.]*\).*/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml 2> /dev/null | tail -n 1)
## Only HTTP/1.1 has upgrades. A curl without this option has no later version.
protocol=--http1.1
curl $protocol --version > /dev/null 2>&1 || protocol=
ask_api() {
  path=$1
  shift
  curl ${protocol:+"$protocol"} -s --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --cert "$client.crt" --key "$client.key" "$@" \
    "https://$server:@PORT@/$path"
}
probe_kubelet() {
  answer=$(ask_api "api/v1/nodes/$1/proxy/clusterpanel-probe" --max-time 4 -H 'Connection: Upgrade' -H 'Upgrade: SPDY/3.1' \
    -w ' %{http_code}')
  case $?:${answer##* } in
    ## An API server that is slow itself says nothing about kubelet.
    28:000) ! ask_api "api/v1/nodes/$1" --max-time 1 > /dev/null || echo "kubelet $1" ;;
    *:401 | *:5??)
      words=$(printf %s "${answer% *}" | tr -cd ' -~' | sed -E 's/.*"message": *"(([^"\\]|\\.)*)".*/\1/; s/\\"/"/g' | cut -c 1-400)
      printf 'kubelet %s %s\n' "$1" "$words" ;;
  esac
}
nodes='@NODES@'
[ -z "$server" ] || for node in $nodes; do probe_kubelet "$node" & done
