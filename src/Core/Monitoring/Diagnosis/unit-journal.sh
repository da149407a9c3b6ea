. environment.sh
journalctl -u @NAME@ -n @LINES@ -q --no-pager -o short-iso 2>&1 | cut -c 1-4000
