. refuse-running-function.sh
refuse_running @NODE_RUNS@ 'kubelet kubelite k3s-agent k3s-server'
set -- @INTERFACES@
for name; do
  ## One end of a pair disappears with the other.
  ip link show dev "$name" >/dev/null 2>&1 || continue
  if [ "$name" = tunl0 ]; then ip address flush dev "$name"; else ip link delete dev "$name"; fi
done
