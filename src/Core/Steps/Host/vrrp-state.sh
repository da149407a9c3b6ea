case $on in
  *firewalld*) grep -qs 'protocol value="112"' /etc/firewalld/services/clusterpanel.xml || { echo "firewalld rejects VRRP"; exit 0; } ;;
esac
case $on in *ufw*) [ -e /etc/clusterpanel/accept-vrrp ] || { echo "ufw rejects VRRP"; exit 0; } ;; esac
