[ "$(cat /proc/sys/net/ipv4/vs/conntrack 2>/dev/null)" != 0 ] || { echo "the firewall drops the replies to the VIP"; exit 0; }
