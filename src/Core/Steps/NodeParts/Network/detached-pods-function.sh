## "detached_pods" prints the interfaces of running pods that have lost their bridge. A new pod would create the bridge again, and work.
## Reads: $file
detached_pods() {
  grep -qE '"type" *: *"(bridge|flannel)"' "$file" || return 0
  for interface in /sys/class/net/veth????????; do
    [ ! -e "$interface" ] || [ -e "$interface/master" ] || grep -q "^${interface##*/}" /proc/net/route || echo "${interface##*/}"
  done
}
