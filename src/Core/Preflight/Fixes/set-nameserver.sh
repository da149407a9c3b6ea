## The panel sets $nameserver to the user's input, in a line before this script.
## Reads: $nameserver
. resolver-files.sh
looping='^[[:space:]]*nameserver[[:space:]]+(127[.]|0[.]0[.]0[.]0|::1([[:space:]]|$))'
if [ -d /run/systemd/resolve ] && systemctl is-active -q systemd-resolved; then
  file=/run/systemd/resolve/resolv.conf
  mkdir -p "${resolved%/*}"
  ## The empty setting drops the working servers too.
  others=$(grep -Esv "$looping" "$file" | awk -v new="${nameserver:?}" '$1 == "nameserver" && $2 != new { printf " %s", $2 }')
  printf '[Resolve]\nDNS=\nDNS=%s%s\n' "$nameserver" "$others" > "$resolved"
  systemctl restart systemd-resolved
else
  file=/etc/resolv.conf
  if [ ! -d "$kept" ]; then
    rm -rf "$kept.new"
    mkdir "$kept.new"
    if [ -e "$file" ] || [ -L "$file" ]; then cp -a "$file" "$kept.new/"; fi
    mv "$kept.new" "$kept"
  fi
  # NetworkManager would write the file again.
  if systemctl is-active -q NetworkManager; then
    mkdir -p "${manager%/*}"
    printf '[main]\nrc-manager=unmanaged\n' > "$manager"
    systemctl reload NetworkManager
  fi
  lines=$(echo "nameserver ${nameserver:?}"; grep -Esv "$looping" "$file" | grep -vxF "nameserver $nameserver" || :)
  ## The target of a link belongs to the program that generates it.
  if [ -L "$file" ]; then rm "$file"; fi
  printf '%s\n' "$lines" > "$file"
fi
if grep -Eq "$looping" "$file"; then echo "$file" >&2; exit @STILL_LOOPS@; fi
