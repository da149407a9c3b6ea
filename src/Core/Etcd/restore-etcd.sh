. etcd-function.sh
. etcd-works-function.sh
. stop-container-function.sh
. remove-ended-function.sh
. commit-all-function.sh
. peer-members-function.sh
. within-function.sh
manifest=/etc/kubernetes/manifests/etcd.yaml
data=/var/lib/etcd
db=$data/member/snap/db
new=$data/clusterpanel-restored
work=/var/lib/clusterpanel/recovery
mkdir -p "$work"
chmod 700 "$work"
umask 077
limit=2s
start() {
  # An earlier version of the panel may have left this flag. With it, etcd removes its other members at every start.
  sed '/--force-new-cluster/d' "$work/etcd.yaml" > /etc/kubernetes/etcd.clusterpanel
  mv -f /etc/kubernetes/etcd.clusterpanel "$manifest"
}
# etcd can still start with its data, so it does not stay stopped.
give_up() {
  echo "$1" >&2
  start
  exit 1
}
# etcd locks its database while it runs.
stopped() { [ -z "$(running etcd)" ] && { [ ! -e "$db" ] || flock -n "$db" true; }; }
stop() {
  rm -f "$manifest"
  within 60 stopped || running etcd | while read -r container; do stop_container 30 "$container" || :; done
  within 60 stopped || give_up "etcd did not stop within two minutes"
  remove_ended etcd || :
}
# Without a quorum, etcd may respond only to its peers.
answers() { etcd endpoint status >/dev/null 2>&1 || peer_members "$peer" >/dev/null; }
# True if etcd responds and has not written to its database for five seconds.
applied() { answers && [ "$(($(date +%s) - $(stat -c %Y "$db")))" -ge 5 ]; }
alone() { [ "$(etcd member list 2>/dev/null | wc -l)" = 1 ] && works; }

if [ ! -e "$work/etcd.yaml" ]; then
  # If its data directory was emptied, etcd starts as a new cluster, without the data that kubeadm writes to every cluster.
  if ! LC_ALL=C grep -rqsF /registry/configmaps/kube-system/kubeadm-config "$data/member"; then
    echo "$data does not contain this cluster's data" >&2
    exit 1
  fi
  rm -rf "$work/restored" "$work/log"
  cp -p "$manifest" "$work/etcd.yaml.new"
  mv -f "$work/etcd.yaml.new" "$work/etcd.yaml"
fi
argument() { sed -n "s/^ *- \"\{0,1\}--$1=\([^\"]*\)\"\{0,1\}\$/\1/p" "$work/etcd.yaml"; }
name=$(argument name)
peer=$(argument initial-advertise-peer-urls)
if [ -z "$name" ] || [ -z "$peer" ]; then echo "etcd's manifest has no --name or no --initial-advertise-peer-urls" >&2; exit 1; fi

if [ ! -e "$work/restored" ]; then
  stop
  log=$(find "$data/member/wal" -name '*.wal' | sort | tail -n 1)
  [ "$log" ] || { echo "$data does not contain etcd's write-ahead log" >&2; exit 1; }
  # The database can lack acknowledged writes that are in the log. etcd therefore starts once with its old data, to apply the log.
  [ -e "$work/log" ] || { cp -p "$log" "$work/log.new"; mv -f "$work/log.new" "$work/log"; }
  commit_all "$log"
  start
  if ! within 180 applied; then
    echo "etcd does not start with all entries of its log; starting it with the entries that it recorded as committed" >&2
    stop
    cp -p "$work/log" "$log"
    start
    within 180 applied || { echo "etcd does not start: see its log in /var/log/pods" >&2; exit 1; }
  fi
  # etcd's container has the program of the same version: etcdutl, or etcdctl before 3.5. A user's etcd has its own network.
  tool=
  for program in $(
    pgrep --ns $$ --nslist net -x etcd | sed 's:.*:/proc/&/root/usr/local/bin/etcdutl /proc/&/root/usr/local/bin/etcdctl:'
  ) "$(command -v etcdutl)" "$(command -v etcdctl)"; do
    [ -f "$program" ] || continue
    cp "$program" "$work/tool"
    chmod 700 "$work/tool"
    options=$(ETCDCTL_API=3 "$work/tool" snapshot restore --help 2>&1) || :
    case "$options" in *--skip-hash-check*) tool=$work/tool; break ;; esac
  done
  [ "$tool" ] || give_up "neither etcd's image nor this host has an etcdutl or etcdctl that can restore"
  stop
  # Clients that have seen revisions that are lost now must not mistake new ones for them.
  case "$options" in *--bump-revision*) set -- --bump-revision 1000000000 --mark-compacted ;; *) set -- ;; esac
  rm -rf "$new"
  ETCDCTL_API=3 "$tool" snapshot restore "$db" --skip-hash-check --data-dir "$new" --name "$name" --initial-cluster "$name=$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster-token "$(cat /proc/sys/kernel/random/uuid)" "$@" ||
    give_up "etcd's data could not be restored"
  chown -R --reference="$data/member" "$new/member"
  sync
  : > "$work/restored"
fi
if [ -e "$new/member" ]; then
  if [ -e "$data/member" ]; then
    old=$data/before-recovery-$(date -u +%Y%m%d-%H%M%S)
    mkdir "$old"
    mv "$data/member" "$old/member"
    echo "The previous data is kept in $old."
  fi
  mv "$new/member" "$data/member"
fi
start
within 180 alone || { echo "etcd did not become healthy as the only member within three minutes" >&2; exit 1; }
# Upgrades ask for this key, because the database can still contain the former members. A full database refuses it.
limit=10s
etcd put /clusterpanel/restored yes >/dev/null || echo "the restore is not recorded in etcd: keep $data/before-recovery-*" >&2
rm -rf "$work" "$new"
echo "etcd is healthy, and $name is its only member."
