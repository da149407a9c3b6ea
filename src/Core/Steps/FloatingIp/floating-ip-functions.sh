## The host's own file says which address it shares, because a plan that changes the address meets both.
floating_ip=$(sed -n 's/^ADDRESS=//p' /etc/clusterpanel/floating-ip.conf 2> /dev/null) || :
holds_floating_ip() { [ "$floating_ip" ] && [ "$(ip -o -4 addr show to "$floating_ip")" ]; }
