cat /etc/machine-id 2>/dev/null || :
