## The list of members in the firewalls that have one. Standard input has the list's checksum, and then an address in each line.
## "members_differ" prints why a list is not that one.
## Reads: $on
## Sets: $ipset $rules
read -r checksum
members=$(cat)
ipset=/etc/firewalld/ipsets/clusterpanel.xml
rules=/etc/ufw/after.rules
entries() { printf '%s\n' "$members" @PODS@; }
ipset_text() {
  echo '<?xml version="1.0" encoding="utf-8"?>'
  echo '<ipset type="hash:net">'
  echo "  <description>The pods, and the members $checksum</description>"
  entries | sed 's,.*,  <entry>&</entry>,'
  echo '</ipset>'
}
rules_text() {
  MEMBERS=$members awk -v checksum="$checksum" '
    /^-A clusterpanel-members |^# clusterpanel members / { next }
    { print }
    $1 == ":clusterpanel-members" {
      print "# clusterpanel members " checksum
      count = split(ENVIRON["MEMBERS"], addresses, "\n")
      for (i = 1; i <= count; i++) print "-A clusterpanel-members -s " addresses[i] "/32 -j ACCEPT"
    }' $rules
}
has_ufw_list() { grep -qs '^:clusterpanel-members ' $rules; }
is_running() { echo "$on" | grep -qx "$1"; }
loaded_entries() { firewall-cmd --ipset=clusterpanel --get-entries 2> /dev/null; }
members_differ() {
  if [ -e $ipset ]; then
    ipset_text | cmp -s - $ipset || echo "firewalld lists other members"
    ! is_running firewalld || [ "$(loaded_entries | sort)" = "$(entries | sort)" ] || echo "firewalld has not loaded the members"
  fi
  if has_ufw_list; then
    rules_text | cmp -s - $rules || echo "ufw lists other members"
    loaded=$(iptables -w -S clusterpanel-members 2> /dev/null | grep '^-A') || :
    ! is_running ufw || [ "$loaded" = "$(grep '^-A clusterpanel-members' $rules)" ] || echo "ufw has not loaded the members"
  fi
}
