## The host's own file says which address it shares, because a plan that changes the address meets both.
shared_address() { sed -n 's/^ADDRESS=//p' "/etc/clusterpanel/$1.conf" 2> /dev/null || :; }
holds_address() { set -- "$(shared_address "$1")"; [ "$1" ] && [ "$(ip -o -4 addr show to "$1")" ]; }
