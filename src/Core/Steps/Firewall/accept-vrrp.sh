## $on lists the firewalls that are on.
## Reads: $on
case $on in
  *ufw*)
    # With this file, the unit of a shared address adds the rule whenever it reads its settings.
    mkdir -p /etc/clusterpanel
    : > /etc/clusterpanel/accept-vrrp
    for name in floating-ip gateway-ip; do systemctl reload clusterpanel-$name 2> /dev/null || :; done ;;
esac
