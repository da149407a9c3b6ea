## Sets: $on
. guards-function.sh
. missing-ufw-rules-function.sh
on=$(firewalls)
[ "$on" ] || { echo right; exit 0; }
case $on in
  *"firewalld at boot"*)
    [ -e /etc/firewalld/zones/clusterpanel.xml ] || { echo "firewalld will reject the cluster's packets after a reboot"; exit 0; } ;;
  *firewalld*)
    firewall-cmd -q --zone=clusterpanel --query-source=@PODS@ 2>/dev/null || { echo "firewalld rejects the cluster's packets"; exit 0; } ;;
esac
case $on in
  *ufw*)
    ipip='@IPIP@'
    [ -z "$ipip" ] || [ -e /etc/clusterpanel/accept-ipip ] || { echo "ufw rejects IPIP"; exit 0; }
    [ -z "$(missing_ufw_rules)" ] || { echo "ufw rejects the cluster's packets"; exit 0; } ;;
esac
@OF_ITS_ROLE@
echo right
