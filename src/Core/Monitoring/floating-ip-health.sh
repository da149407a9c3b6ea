. floating-ip-functions.sh
. who-answers-function.sh
grep -s ^PEERS= /etc/clusterpanel/@NAME@.conf | tr "'" ' ' | sed 's/^PEERS=/@NAME@ peers/'
! holds_address @NAME@ || echo "holds @NAME@"
who_answers @ADDRESS@ @OWN@ | sed 's/^/answers-@NAME@ /' &
