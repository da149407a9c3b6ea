. environment.sh
part() { echo "clusterpanel-evidence $1"; }
## Earlier lines can be about another cluster.
since=$(($(date +%s) - @AGE@))
for u in kubelet containerd docker clusterpanel-apilb; do
  if systemctl cat "$u.service" >/dev/null 2>&1; then
    part "journal of $u"
    ## With --since, old versions of journalctl print the first lines for -n, not the last.
    journalctl -u "$u" --since "@$since" --no-pager -o short-iso 2>&1 | tail -n 60 | cut -c 1-600
  fi
done
. container-functions.sh
. container-log-functions.sh
if command -v crictl >/dev/null 2>&1 || with_docker; then
  part "containers"
  containers 2>&1 | cut -c 1-300 | head -n 40
  for c in etcd kube-apiserver; do
    part "log of $c"
    log_of "$c" 2>&1 | cut -c 1-600
  done
fi
if command -v kubectl >/dev/null 2>&1; then
  # A worker may only read the pods of its own node.
  if [ -s /etc/kubernetes/admin.conf ]; then set -- --kubeconfig /etc/kubernetes/admin.conf
  elif [ -s /etc/kubernetes/kubelet.conf ]; then
    node=$(uname -n | tr '[:upper:]' '[:lower:]')
    set -- --kubeconfig /etc/kubernetes/kubelet.conf --field-selector "spec.nodeName=$node"
  else set --; fi
  if [ $# -gt 0 ]; then
    part "pods"
    timeout 15 kubectl get pods -A -o wide --request-timeout=10s "$@" 2>&1 | cut -c 1-250 | head -n 60
  fi
fi
part "memory and disks"
grep -E '^(MemTotal|MemAvailable):' /proc/meminfo
df -Ph / /var/lib 2>&1
