## $on lists the firewalls that are on.
## Reads: $on
case $on in *ufw*) [ -e /etc/clusterpanel/accept-vrrp ] || { echo "ufw rejects VRRP"; exit 0; } ;; esac
