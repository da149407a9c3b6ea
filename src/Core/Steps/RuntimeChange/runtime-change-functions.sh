## For the change from Docker to containerd. "roll_back" returns the node to Docker if that change is unfinished.
. start-kubelet-functions.sh
with_docker() { grep -q -e '--network-plugin=cni' "$kubelet_flags"; }
# Also removes their cgroups, which can be those of another driver.
kill_pods() {
. kill-pods.sh
}
roll_back() {
  [ -d "$rollback_copies" ] || return 0
  if ! with_docker; then
    systemctl stop kubelet
. end-containerd-pods.sh
    kill_pods
  fi
  node_goes_back
}
