## Writes discovery.conf and join.yaml. Both files contain the token, so they are in the command's own directory, and are deleted at the
## end.
read -r token
read -r ca
mkdir -p /var/lib/clusterpanel/kubeadm
trap 'rm -f join.yaml discovery.conf; kill "$watcher" 2>/dev/null || :' EXIT
watcher=
# With the token alone, kubeadm would have to read the ConfigMap cluster-info anonymously, which a cluster can forbid.
(umask 077; cat > discovery.conf) <<DISCOVERY
apiVersion: v1
kind: Config
clusters:
  - name: kubernetes
    cluster: {server: "https://@ENDPOINT@", certificate-authority-data: "$ca"}
users:
  - name: join
    user: {token: "$token"}
contexts:
  - name: join
    context: {cluster: kubernetes, user: join}
current-context: join
DISCOVERY
(umask 077; cat > join.yaml) <<KUBEADM
@CONFIGURATION@
KUBEADM
