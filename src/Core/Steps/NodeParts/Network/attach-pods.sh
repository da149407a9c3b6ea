. detached-pods-function.sh
for file in /etc/cni/net.d/*; do case $file in *.conf | *.conflist | *.json) break ;; esac; done
bridge=$(sed -n 's/.*"bridge" *: *"\([^"]*\)".*/\1/p' "$file" | head -n 1)
bridge=${bridge:-cni0}
# The plugin gives the bridge its address when the next pod starts, which the test does.
[ -e "/sys/class/net/$bridge" ] || ip link add "$bridge" type bridge
ip link set "$bridge" up
for interface in $(detached_pods); do
  ip link set "$interface" master "$bridge"
  ip link set "$interface" type bridge_slave hairpin on
  echo "$interface is attached to $bridge again."
done
