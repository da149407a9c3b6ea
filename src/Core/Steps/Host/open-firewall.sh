## Sets: $on
. keep-function.sh
. guards-function.sh
. missing-ufw-rules-function.sh
. reload-firewalld-function.sh
on=$(firewalls)
put() {
  keep "/etc/firewalld/$1.xml"
  mkdir -p "/etc/firewalld/${1%/*}"
  { echo '<?xml version="1.0" encoding="utf-8"?>'; cat; } > "/etc/firewalld/$1.xml"
}
open_firewalld() {
  put services/clusterpanel <<'XML'
<service>
  <short>ClusterPanel</short>
  <description>What a Kubernetes node accepts from other machines. ClusterPanel removes it when the host leaves the cluster.</description>
@SERVICE@
</service>
XML
  put zones/clusterpanel <<'XML'
<zone target="ACCEPT">
  <short>Pods</short>
  <source address="@PODS@"/>
</zone>
XML
  if firewall-cmd --help | grep -e '--get-policies' >/dev/null; then
    # Applies after the rules of the zones, so that what the owner blocks there stays blocked.
    put policies/clusterpanel-in <<'XML'
<policy priority="100" target="CONTINUE">
  <service name="clusterpanel"/>
  <ingress-zone name="ANY"/>
  <egress-zone name="HOST"/>
</policy>
XML
    put policies/clusterpanel-pods <<'XML'
<policy priority="100" target="ACCEPT">
  <ingress-zone name="ANY"/>
  <egress-zone name="clusterpanel"/>
</policy>
XML
  else
    # firewalld before 0.9 has no policies. It accepts packets to a zone like those from it, and each active zone gets the ports.
    zones=$(firewall-cmd --get-active-zones 2>/dev/null | awk '/^[^ ]/ && $1 != "clusterpanel" { print $1 }')
    for zone in ${zones:-$(firewall-offline-cmd --get-default-zone)}; do
      firewall-offline-cmd --zone="$zone" --query-service=clusterpanel >/dev/null ||
        firewall-offline-cmd --zone="$zone" --add-service=clusterpanel >/dev/null
    done
  fi
  # If firewalld is off, it reads the files when it starts.
  ! systemctl is-active -q firewalld || reload_firewalld
}
case $on in *firewalld*) open_firewalld ;; esac
case $on in
  *ufw*)
    # ufw has no rules for IPIP. With this file, the script for the node's network adds one before each start of kubelet.
    ipip='@IPIP@'
    [ -z "$ipip" ] || { mkdir -p /etc/clusterpanel; : > /etc/clusterpanel/accept-ipip; }
    missing_ufw_rules | while read -r rule; do
      # shellcheck disable=SC2086 # the words of the rule
      ufw $rule comment clusterpanel </dev/null
    done ;;
esac
@OF_ITS_ROLE@
