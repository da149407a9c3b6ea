. environment.sh
p=@FOLDER@
while [ ! -d "$p" ]; do p=${p%/*}; [ -n "$p" ] || p=/; done
if ! file=$(mktemp "$p/.clusterpanel-XXXXXX" 2>/dev/null); then
  echo "end ok"
  exit 0
fi
## Nothing remains of an interrupted measurement, because the file has no name while it is written.
exec 3<> "$file"
rm -f "$file"
## As etcd does, it writes to allocated space, in entries of the size that etcd's documentation measures with.
dd if=/dev/zero of=/dev/fd/3 bs=2300 count=@WRITES@ conv=notrunc,fsync 2>/dev/null
read -r began _ < /proc/uptime
i=0
while [ "$i" -lt @WRITES@ ]; do
  dd if=/dev/zero of=/dev/fd/3 bs=2300 count=1 seek="$i" conv=notrunc oflag=dsync 2>&1
  i=$((i + 1))
  read -r now _ < /proc/uptime
  if [ $((${now%.*} - ${began%.*})) -ge 5 ]; then break; fi
done | sed -n 's/.* copied, \([^ ]*\) s.*/sync \1/p'
echo "end ok"
