## The configuration contains the token. It is in the command's own directory, and is deleted at the end.
read -r token
read -r ca_hash
mkdir -p /var/lib/clusterpanel/kubeadm
trap 'rm -f join.yaml; kill "$watcher" 2>/dev/null || :' EXIT
watcher=
(umask 077; cat > join.yaml) <<KUBEADM
@CONFIGURATION@
KUBEADM
