. environment.sh
read -r deployment
read -r boot < /proc/sys/kernel/random/boot_id
if [ -s /var/lib/clusterpanel/restart ]; then
  read -r by before < /var/lib/clusterpanel/restart
  if [ "$by" = "$deployment" ]; then
    if [ "$before" = "$boot" ]; then echo restarting; else echo restarted; fi
    exit 0
  fi
fi
for f in /run/reboot-required /run/reboot-needed; do
  [ ! -e "$f" ] || { echo "needed: $f exists"; exit 0; }
done
if timeout 60 needs-restarting -r 2>/dev/null | grep -q 'Reboot is required'; then
  echo "needed: needs-restarting reports it"
  exit 0
fi
# Without such a file, a newer kernel of the same kind says the same. After the numbers of its version, its name has "-amd64",
# "-cloud-amd64" or ".x86_64".
version='^([0-9.]*([+][a-z0-9+]*)?(-[0-9.]*)?)'
kind() { sed -E "s/$version//; s/^el[0-9_]*//; s/^fc[0-9]*//"; }
# By its name, 4.18.0-553.el8 would come after its update 4.18.0-553.22.1.el8.
with_numbers() { echo "$(echo "$1" | sed -E "s/$version.*/\1/; s/[^0-9]+/./g; s/[.]\$//") $1"; }
running=$(uname -r)
own=$(echo "$running" | kind)
newest=$(
  {
    for k in /boot/vmlinuz-*; do
      k=${k#/boot/vmlinuz-}
      [ "$(echo "$k" | kind)" != "$own" ] || with_numbers "$k"
    done
    with_numbers "$running"
  } | sort -sV -k 1,1 | sed -n '$s/.* //p'
)
if [ "$newest" = "$running" ]; then echo "not needed"; else echo "needed: kernel $newest is installed, but $running runs"; fi
