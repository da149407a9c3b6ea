## Prints etcd's members as JSON, and then their health. $list is set only if etcd lacks a quorum and the list is the one for its peers.
## Sets: $list
. environment.sh
. etcd-function.sh
. members-health-function.sh
. peer-members-function.sh
if members=$(etcd member list -w json); then
  printf '%s\n\nhealth\n' "$members"
  members_health "$members"
else
  # From etcd 3.5 on, the member list requires a quorum (etcd-io/etcd#15243).
  peers=$(sed -n 's/^ *- "\{0,1\}--initial-advertise-peer-urls=\([^"]*\)"\{0,1\}$/\1/p' /etc/kubernetes/manifests/etcd.yaml 2>/dev/null)
  [ "$peers" ] && list=$(peer_members "$peers") || exit 1
  echo "{\"members\":$list}"
  echo
  echo health
fi
