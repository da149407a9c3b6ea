## "leads" reads the output of "etcdctl endpoint status" and prints the leader's ID and endpoint. The first field that is true or false says
## whether a member is the leader: the fifth, or the ninth from etcd 3.6 on.
leads() { awk -F ', ' '{ for (i = 4; i <= NF; i++) if ($i == "true" || $i == "false") { if ($i == "true") print $2, $1; next } }'; }
