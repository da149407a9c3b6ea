## Reads: $watcher
mkdir -p /var/lib/clusterpanel/kubeadm
cat > /var/lib/clusterpanel/kubeadm/init.yaml <<'KUBEADM'
@CONFIGURATION@
KUBEADM
@WRITE_PATCH@@WATCH_ETCD@
trap 'kill "$watcher" 2>/dev/null || :' EXIT
. watched-function.sh
watched kubeadm init --config /var/lib/clusterpanel/kubeadm/init.yaml@PATCH_ARGUMENT@ \
  --skip-token-print --skip-certificate-key-print@SKIP_ADD_ONS@
: > @MARK@
