## Begins a new record of the host in the folder $b, with its hosts file, mounts, swap, modules and sysctls.
## Reads: $b
rm -rf "$b"
mkdir -p "$b"
chmod 700 "$b"
for f in /etc/hosts /etc/fstab; do if [ -e "$f" ]; then cp -p "$f" "$b/"; fi; done
cp /proc/swaps "$b/swaps"
cp /etc/machine-id "$b/machine" || :
lsmod 2>/dev/null | sed 1d | cut -d ' ' -f 1 > "$b/modules" || :
for k in @SYSCTLS@; do
  p=/proc/sys/$(echo "$k" | tr . /)
  if [ -e "$p" ]; then echo "$k = $(cat "$p")"; fi
done > "$b/sysctl"
