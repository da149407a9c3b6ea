cut -d ' ' -f 1,2,4 /var/lib/clusterpanel/lease 2>/dev/null || :
