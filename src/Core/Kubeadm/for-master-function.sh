## "for_master VERSION TEXT" prints the ClusterConfiguration TEXT with this version, and this master's own settings. Without
## them, kubeadm guesses the address from the default route, which a host can lack.
for_master() {
  printf '%s\n' "$2" | grep -v '^kubernetesVersion:'
  printf '%s\n' "kubernetesVersion: $1" ---
  printf '%s\n' "$2" | grep '^apiVersion:'
  cat <<'KUBEADM'
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: "@ADDRESS@"
  bindPort: @PORT@
nodeRegistration:
  name: "@NODE@"
  criSocket: "@SOCKET@"
KUBEADM
}
