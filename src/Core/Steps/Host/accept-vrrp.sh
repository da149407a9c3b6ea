case $on in
  *ufw*)
    # With this file, the floating IP's unit adds the rule whenever it reads its settings.
    mkdir -p /etc/clusterpanel
    : > /etc/clusterpanel/accept-vrrp
    systemctl reload clusterpanel-floating-ip 2> /dev/null || : ;;
esac
