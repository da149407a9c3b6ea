## Prints the ports of other hosts that this host cannot reach, and the MTU of the path to a master if that is too small.
## A refused connection is a response, because nothing listens there yet. bash reports "/dev/tcp/10.0.0.11/6443: Connection refused", and
## "try" prints the same if a connection is accepted. The control is the last, so it proves that all were tried. Programs of a host without
## bash cannot connect.
# shellcheck disable=SC2016 # bash expands it
answered=$(timeout 5 bash -c '
  try() {
    path=/dev/tcp/${1%:*}/${1#*:}
    true 3<>"$path" && echo "$path: Connection refused"
  }
  for peer; do try "$peer" & done
  try @CONTROL@
  wait' bash @PORTS@ 2>&1)
responds() { case $answered in *"/dev/tcp/${1%:*}/${1#*:}: Connection refused"*) ;; *) return 1 ;; esac; }
if responds @CONTROL@; then
  echo "tried ports"
  for peer in @PORTS@; do responds "$peer" || echo "blocked $peer"; done
fi
## "passes SIZE" checks whether a packet of SIZE bytes, 28 of them headers, arrives in one piece. One reply within a second is enough.
passes() { ping -n -c 1 -w 1 -i 0.2 -M "do" -s $(($1 - 28)) "$master" >/dev/null 2>&1; }
master='@MASTER@'
mtu=@MTU@
if [ "$master" ] && [ "$mtu" -gt 576 ] && passes 576 && ! passes "$mtu"; then
  low=576
  while [ $((mtu - low)) -gt 1 ]; do
    middle=$(((low + mtu) / 2))
    if passes "$middle"; then low=$middle; else mtu=$middle; fi
  done
  echo "path-mtu $low"
fi
