resolved=/etc/systemd/resolved.conf.d/zz-clusterpanel.conf
manager=/etc/NetworkManager/conf.d/zz-clusterpanel-dns.conf
kept=/var/lib/clusterpanel/resolver
