# By default, IPVS hides its connections from connection tracking. Firewalls then drop the replies of masters as invalid.
keep /etc/sysctl.d/99-clusterpanel-firewall.conf
echo 'net.ipv4.vs.conntrack = 1' > /etc/sysctl.d/99-clusterpanel-firewall.conf
[ ! -e /proc/sys/net/ipv4/vs/conntrack ] || echo 1 > /proc/sys/net/ipv4/vs/conntrack
