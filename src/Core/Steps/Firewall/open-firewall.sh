## Sets: $on
. keep-function.sh
. firewalls-function.sh
. ufw-rules-functions.sh
. reload-firewalld-function.sh
on=$(firewalls)
. firewall-members-functions.sh
. list-members-functions.sh
put() {
  keep "/etc/firewalld/$1.xml"
  mkdir -p "/etc/firewalld/${1%/*}"
  { echo '<?xml version="1.0" encoding="utf-8"?>'; cat; } > "/etc/firewalld/$1.xml"
}
open_firewalld() {
  write_ipset
  put services/clusterpanel-members <<'XML'
<service>
  <short>ClusterPanel's members</short>
  <description>What a Kubernetes node accepts only from the other nodes and from pods.</description>
@MEMBERS_SERVICE@
</service>
XML
  put services/clusterpanel <<'XML'
<service>
  <short>ClusterPanel</short>
  <description>What a Kubernetes node accepts from everybody. ClusterPanel removes it when the host leaves the cluster.</description>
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
  <rule family="ipv4"><source ipset="clusterpanel"/><service name="clusterpanel-members"/><accept/></rule>
@DESTINATIONS@  <ingress-zone name="ANY"/>
  <egress-zone name="HOST"/>
</policy>
XML
    # Applies before the zones, which can forward between their interfaces. firewalld accepts DNAT, as for NodePorts, before any policy.
    put policies/clusterpanel-deny <<'XML'
<policy priority="-1" target="CONTINUE">
  <rule family="ipv4"><source ipset="clusterpanel" invert="true"/><reject/></rule>
  <ingress-zone name="ANY"/>
  <egress-zone name="clusterpanel"/>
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
      rich='rule family="ipv4" source ipset="clusterpanel" service name="clusterpanel-members" accept'
      firewall-offline-cmd --zone="$zone" --query-rich-rule="$rich" >/dev/null ||
        firewall-offline-cmd --zone="$zone" --add-rich-rule="$rich" >/dev/null
    done
  fi
  # If firewalld is off, it reads the files when it starts.
  ! systemctl is-active -q firewalld || reload_firewalld
}
with_ufw_chains() {
  sed '/^# clusterpanel begin/,/^# clusterpanel end/d' "$rules"
  ufw_chains
}
# What is new comes first, so that no connection between members is refused meanwhile.
open_ufw() {
  replace_rules with_ufw_chains
  replace_rules rules_text
  load_rules
  missing_ufw_rules | while read -r rule; do
    # shellcheck disable=SC2086 # the words of the rule
    ufw $rule comment clusterpanel </dev/null
  done
  surplus_ufw_rules | while read -r rule; do
    # shellcheck disable=SC2086 # the words of the rule
    ufw ${rule%allow *}delete allow ${rule#*allow } </dev/null
  done
  # With this file, nodes of version 1.2 accept IPIP from everybody.
  if [ -e /etc/clusterpanel/accept-ipip ]; then
    rm /etc/clusterpanel/accept-ipip
    iptables -w -D INPUT -p 4 -m comment --comment clusterpanel -j ACCEPT || :
  fi
}
case $on in *firewalld*) open_firewalld ;; esac
case $on in *ufw*) open_ufw ;; esac
@OF_ITS_ROLE@
