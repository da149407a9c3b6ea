# shellcheck shell=bash
# What the baselines share: the lab hosts, of which the first three are masters, and how they run commands and measure them.
# shellcheck disable=SC2034,SC2154  # used and set by the files that source this one
# shellcheck disable=SC2016  # hosts expand it
ON_MASTER='export KUBECONFIG=/etc/kubernetes/admin.conf ETCDCTL_API=3
  command -v etcdctl > /dev/null || etcdctl() { crictl exec "$(crictl ps -q --name etcd)" etcdctl "$@"; };'
PACKAGE=${1:?pass the path of a package}
LOGS=$(mktemp -d)
trap 'rm -rf "$LOGS"' EXIT

# What the expert knows by heart.
tar -C "$LOGS" -xzf "$PACKAGE" --occurrence=1 kube/bin/kubeadm
VERSION=$("$LOGS/kube/bin/kubeadm" version -o short)
PAUSE=$("$LOGS/kube/bin/kubeadm" config images list --kubernetes-version "$VERSION" 2> /dev/null | grep /pause:)
KUBEADM_API=$("$LOGS/kube/bin/kubeadm" config print join-defaults 2> /dev/null | sed -n 's/^apiVersion: //p')

declare -A ADDRESS
NODES=()
while read -r host address _; do
  NODES+=("$host")
  ADDRESS[$host]=$address
done < <(../../lab/hosts status)
[ ${#NODES[@]} -ge 4 ] || die "needs at least four hosts. Start them: lab/hosts up 5"
MASTERS=("${NODES[@]:0:3}")
WORKERS=("${NODES[@]:3}")
FIRST=${MASTERS[0]}

ssh_to() {
  local host=$1
  shift
  ssh -i "$KEY" -o BatchMode=yes "${SSH_OPTIONS[@]}" "root@${ADDRESS[$host]}" "$@"
}
seconds() { awk -v from="$1" -v to="$EPOCHREALTIME" 'BEGIN { printf "%.1f", to - from }'; }
phase() {
  echo "phase $(seconds "$phase_started") $1"
  phase_started=$EPOCHREALTIME
}
# together WHAT FUNCTION HOST…: runs a function for all hosts in parallel
together() {
  local what=$1 function=$2 host failed=
  local -A jobs
  shift 2
  for host in "$@"; do
    "$function" "$host" > "$LOGS/$what-$host" 2>&1 &
    jobs[$host]=$!
  done
  for host in "$@"; do wait "${jobs[$host]}" || failed=$host; done
  [ -z "$failed" ] || { echo "by-hand: $what failed on $failed:" >&2; tail -n 30 "$LOGS/$what-$failed" >&2; return 1; }
}
reached() { until_true 300 "$@" > "$LOGS/until" 2>&1 || die "$* did not succeed within 300 s: $(tail -n 5 "$LOGS/until")"; }

etcd_healthy() {
  ssh_to "$FIRST" "$ON_MASTER pki=/etc/kubernetes/pki/etcd
    set -- --cacert \$pki/ca.crt --cert \$pki/server.crt --key \$pki/server.key
    [ \$(etcdctl \"\$@\" member list | grep -c started) = ${#MASTERS[@]} ] && etcdctl \"\$@\" endpoint health --cluster"
}
system_pods_run() {
  ssh_to "$FIRST" "$ON_MASTER kubectl get pods -A --no-headers" |
    awk '{ split($3, ready, "/"); if (ready[1] != ready[2] || $4 != "Running") exit 1 }'
}

# Nodes need $token, $ca and $certificate_key to join.
API=apiserver.cluster.local
point_api_at() { ssh_to "$1" "sed -i '/ $API\$/d' /etc/hosts; echo '${ADDRESS[$2]} $API' >> /etc/hosts"; }

prepare() {
  ssh_to "$1" 'tar -C /root -xzf -' < "$PACKAGE"
  for host in "${NODES[@]}"; do echo "${ADDRESS[$host]} $host"; done | ssh_to "$1" 'cat >> /etc/hosts'
  # Packages after 1.23 have neither Sealos' script nor kubelet's units.
  tar -C ../../lab/simulator/files --transform 's,^init,shell/&,;s,.*pre-start,bin/&,;s,.*[.]\(service\|conf\),conf/&,' -cf - \
    init.sh kubelet-pre-start.sh kubelet.service 10-kubeadm.conf |
    ssh_to "$1" "tar -C /root/kube --skip-old-files -xf - && PAUSE=$PAUSE SYSTEMD_CGROUP=false bash /root/kube/shell/init.sh"
}
join_file() {
  cat <<YAML
apiVersion: $KUBEADM_API
kind: JoinConfiguration
nodeRegistration: {criSocket: /run/containerd/containerd.sock}
discovery: {bootstrapToken: {apiServerEndpoint: "$API:6443", token: $token, caCertHashes: ["sha256:$ca"]}}
YAML
  [ "$2" = worker ] ||
    echo "controlPlane: {localAPIEndpoint: {advertiseAddress: ${ADDRESS[$1]}, bindPort: 6443}, certificateKey: $certificate_key}"
}
join() {
  point_api_at "$1" "$FIRST"
  join_file "$1" "$2" | ssh_to "$1" 'umask 077; cat > /root/join.yaml; kubeadm join --config /root/join.yaml'
}
join_worker() { join "$1" worker; }
join_master() {
  join "$1" master
  point_api_at "$1" "$1"
}
ca_hash() {
  ssh_to "$FIRST" "openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt |
    openssl pkey -pubin -outform der | sha256sum | cut -d' ' -f1"
}
# NUMBER: succeeds if so many nodes are Ready
are_ready() { [ "$(ssh_to "$FIRST" "$ON_MASTER kubectl get nodes --no-headers" | grep -cw Ready)" = "$1" ]; }
