## "peer_members URL" prints the list of members that an etcd reports to its peers, which needs no quorum.
peer_members() {
  set -- "$1/members"
  # etcd accepts HTTP 2 and then closes the connection. Before 7.33, curl knows neither HTTP 2 nor this option.
  if curl --http1.1 --version >/dev/null 2>&1; then set -- --http1.1 "$@"; fi
  ## With NSS, as on CentOS 7, a certificate without a slash is not a file.
  curl -sf --noproxy '*' --connect-timeout 1 --max-time 3 --cacert /etc/kubernetes/pki/etcd/ca.crt \
    --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key "$@"
}
