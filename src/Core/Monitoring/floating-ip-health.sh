grep -s ^PEERS= /etc/clusterpanel/floating-ip.conf | tr "'" ' ' | sed 's/^PEERS=/peers of/'
