. environment.sh
## Not every host has "ss". The kernel lists the inode of each socket that listens (0A), and the files that each process has open.
set -- @PORTS@
for port; do
  inode=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    awk -v port="$port" '$4 == "0A" && $2 ~ sprintf(":%04X$", port) { print $10; exit }')
  process=$(find /proc/[0-9]*/fd -lname "socket:\\[$inode\\]" -print -quit 2>/dev/null)
  process=${process%/fd/*}
  [ "$process" ] || continue
  unit=$(sed -n 's|.*/system[.]slice/\([^/ ]*[.]service\)$|\1|p' "$process/cgroup" | head -n 1)
  echo "listener $port ${process##*/} ${unit:--} $(tr -cd ' -~' < "$process/comm")"
done
