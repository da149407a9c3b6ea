## Sets: $on
. firewalls-function.sh
. ufw-rules-functions.sh
on=$(firewalls)
. firewall-members-functions.sh
[ "$on" ] || { echo right; exit 0; }
case $on in
  *"firewalld at boot"*)
    [ -e /etc/firewalld/zones/clusterpanel.xml ] || { echo "firewalld will reject the cluster's packets after a reboot"; exit 0; } ;;
  *firewalld*)
    firewall-cmd -q --zone=clusterpanel --query-source=@PODS@ 2>/dev/null || { echo "firewalld rejects the cluster's packets"; exit 0; } ;;
esac
case $on in *firewalld*) [ -e "$ipset" ] || { echo "firewalld has no list of members"; exit 0; } ;; esac
case $on in
  *ufw*)
    [ -z "$(missing_ufw_rules)" ] || { echo "ufw rejects the cluster's packets"; exit 0; }
    [ -z "$(surplus_ufw_rules)" ] || { echo "ufw accepts more than the cluster needs"; exit 0; }
    ! ufw_chains | grep -qvxFf "$rules" || { echo "$rules lacks rules of the cluster"; exit 0; } ;;
esac
has_settings() { [ "$(sed -n 's/.* for the settings (\(.*\)).*/\1/p' "$1" 2> /dev/null)" = '@SETTINGS@' ]; }
service=/etc/firewalld/services/clusterpanel-members.xml
case $on in *firewalld*) has_settings $service || { echo "firewalld has the rules of other settings"; exit 0; } ;; esac
case $on in *ufw*) has_settings "$rules" || { echo "ufw has the rules of other settings"; exit 0; } ;; esac
members_differ
@OF_ITS_ROLE@
echo right
