## "leaked_addresses SECONDS" prints the files of that age in which the plugin host-local reserves an address for a sandbox that is gone.
## Only those of the network that the runtime uses, which is the first: Podman and nerdctl keep theirs in the same place.
leaked_addresses() {
  for network in /etc/cni/net.d/*; do case $network in *.conf | *.conflist | *.json) break ;; esac; done
  if grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env; then
    sandboxes=$(timeout 10 docker ps -aq --no-trunc) || return
  else
    sandboxes=$(timeout 10 ctr -n k8s.io containers list -q) || return
  fi
  # Every node has some, so kubelet would be using another runtime.
  [ "$sandboxes" ] || return 0
  for folder in /var/lib/cni/networks/*; do
    case ${folder##*/} in *[!A-Za-z0-9_.-]*) continue ;; esac
    grep -qs "\"name\" *: *\"${folder##*/}\"" "$network" || continue
    sandboxes=$sandboxes find "$folder/" -maxdepth 1 -type f -regex '.*/[0-9.]*' ! -newermt "@$(($(date +%s) - $1))" \
      -exec awk 'FNR == 1 { sub(/\r/, ""); if (length($0) == 64 && !index(ENVIRON["sandboxes"], $0)) print FILENAME }' {} +
  done
}
