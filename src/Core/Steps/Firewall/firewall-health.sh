## Prints the checksum of the members that each firewall lists, or "open" if it has the rules of version 1.2, which list none.
## The number is the comment "clusterpanel", as ufw stores it.
. firewalls-function.sh
for firewall in $(firewalls | cut -d ' ' -f 1); do
  case $firewall in
    ufw) ports=$(grep -s 'comment=636c757374657270616e656c' /etc/ufw/user.rules) list=/etc/ufw/after.rules ;;
    *) ports=$(cat /etc/firewalld/services/clusterpanel.xml 2> /dev/null) list=/etc/firewalld/ipsets/clusterpanel.xml ;;
  esac
  case $ports in
    '') ;;
    *10250*) echo "firewall-members open" ;;
    *) echo "firewall-members $(grep -so 'members [0-9a-f]\{16\}' $list || echo 'members lost')" | cut -d ' ' -f 1,3 ;;
  esac
done
