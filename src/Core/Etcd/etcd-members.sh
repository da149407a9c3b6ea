. environment.sh
. etcd-function.sh
. members-health-function.sh
if members=$(etcd member list -w json); then
  printf '%s\n\nhealth\n' "$members"
  members_health "$members"
else
  # From etcd 3.5 on, the member list requires a quorum (etcd-io/etcd#15243). A member still reports the list that it knows to its
  # peers, but only over HTTP 1.1: it accepts HTTP 2 and then closes the connection.
  peers=$(sed -n 's/^ *- "\{0,1\}--initial-advertise-peer-urls=\([^"]*\)"\{0,1\}$/\1/p' /etc/kubernetes/manifests/etcd.yaml 2>/dev/null)
  cd /etc/kubernetes/pki/etcd 2>/dev/null || exit 1
  list=$(
    curl -sf --http1.1 --noproxy '*' --connect-timeout 1 --max-time 3 --cacert ca.crt --cert peer.crt --key peer.key "$peers/members"
  ) || exit 1
  echo "{\"members\":$list}"
  echo
  echo health
fi
