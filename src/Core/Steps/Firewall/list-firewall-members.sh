. keep-function.sh
. firewalls-function.sh
on=$(firewalls)
. firewall-members-functions.sh
. list-members-functions.sh
if [ -e "$ipset" ]; then
  write_ipset
  ! is_running firewalld || load_ipset
fi
if has_ufw_list; then
  replace_rules rules_text
  ! is_running ufw || load_rules
fi
