## The files of the fix for DNS: $resolved is its drop-in for systemd-resolved, $manager that for NetworkManager, and $kept the folder with
## the previous resolv.conf.
## Sets: $kept $manager $resolved
resolved=/etc/systemd/resolved.conf.d/zz-clusterpanel.conf
manager=/etc/NetworkManager/conf.d/zz-clusterpanel-dns.conf
kept=/var/lib/clusterpanel/resolver
