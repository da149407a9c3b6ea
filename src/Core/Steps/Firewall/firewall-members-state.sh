. firewalls-function.sh
on=$(firewalls)
. firewall-members-functions.sh
members_differ
echo right
