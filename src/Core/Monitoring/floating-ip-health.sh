. floating-ip-functions.sh
grep -s ^PEERS= /etc/clusterpanel/@NAME@.conf | tr "'" ' ' | sed 's/^PEERS=/@NAME@ peers/'
! holds_address @NAME@ || echo "holds @NAME@"
