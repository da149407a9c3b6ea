. container-functions.sh
. within-function.sh
if ! grep -qs calico-ipam /etc/cni/net.d/*; then echo "Calico does not manage the addresses on this node."; exit; fi
ended=
# The runtime writes a file NETWORK-SANDBOX-eth0 when a pod gets its address, and deletes it with the address.
# shellcheck disable=SC2044 # the names have no spaces
for file in $(find /var/lib/cni/results /var/lib/cni/cache/results -name '*-eth0' -newermt '@@SINCE@' 2>/dev/null); do
  sandbox=${file%-eth0}
  sandbox=${sandbox##*-}
  # Without its pause container, kubelet gives a pod its grace period and starts it again. Files can outlast their sandboxes.
  if with_docker; then docker kill "$sandbox"; else ctr -n k8s.io tasks kill -s SIGKILL "$sandbox"; fi >/dev/null 2>&1 || continue
  ended="$ended $file"
done
echo "Pods that restart with a new address: $(echo "$ended" | wc -w)"
are_released() { for file in $ended; do [ ! -e "$file" ] || return 1; done; }
# Calico may reach the API server only after the restart of the system pods, which follows.
within 60 are_released || echo "Some of them have not ended yet."
