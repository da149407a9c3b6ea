. environment.sh
. etcd-function.sh
# Without a quorum, every request takes until its time limit. All of them together must fit into the time limit of this script.
echo "data $(find /var/lib/etcd/member/wal -name '*.wal' 2>/dev/null | wc -l)"
limit=3s
echo "own $(etcd endpoint status -w json 2>/dev/null)"
# Up to 3.5, an etcd that restarted without a quorum serves no client (etcd-io/etcd#13524), but it has logged its commit index.
echo "logged $(
  static_logs etcd | xargs -I LOG find LOG -printf '%T@ %p\n' 2>/dev/null | sort -n | cut -d ' ' -f 2- | xargs -r cat |
    sed -n '
      s/.*restarting member .* at commit index \([0-9]*\).*/\1/p
      s/.*restarting local member.*commit-index[^0-9]*\([0-9]*\).*/\1/p' | tail -n 1
)"
limit=10s
. etcd-members.sh
echo
echo status
# This reads the member list, which requires a quorum as well, and then the status of one member after the other.
limit=2s
[ -n "${list:-}" ] || etcd endpoint status --cluster -w json 2>/dev/null || :
echo
echo quota
sed -n 's/^ *- --quota-backend-bytes=//p' /etc/kubernetes/manifests/etcd.yaml 2>/dev/null || :
# If its data directory was emptied, etcd starts as a new cluster: healthy, with a single member, but without the data that kubeadm writes
# to every cluster. On masters that have joined, it does not start at all, because its manifest names other members.
if [ -z "${list:-}" ] && ! grep -qs -- '--initial-cluster=.*,' /etc/kubernetes/manifests/etcd.yaml &&
  key=$(etcd get /registry/configmaps/kube-system/kubeadm-config --keys-only 2>/dev/null) && [ -z "$key" ] &&
  [ "$(etcd member list 2>/dev/null | wc -l)" = 1 ]; then
  echo
  echo emptied
fi
