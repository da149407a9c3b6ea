units=$(systemctl list-units --type=swap --state=active --plain --no-legend 2>/dev/null | awk '{ print $1 }')
if awk '$1 !~ /^#/ && $3 == "swap" { found = 1 } END { exit !found }' /etc/fstab 2>/dev/null; then
  # A link stays a link, and the file keeps its owner, mode and SELinux label.
  file=$(readlink -f /etc/fstab)
  cp -a "$file" "$file.clusterpanel"
  awk '$1 !~ /^#/ && $3 == "swap" { print "#clusterpanel# " $0; next } { print }' "$file" > "$file.clusterpanel"
  mv -f "$file.clusterpanel" "$file"
fi
swapoff -a
systemctl daemon-reload
# Swap units that are not from fstab (zram, discoverable partitions) would return at boot.
for u in $units; do
  if [ "$(systemctl show -p LoadState "$u" | cut -d = -f 2)" = loaded ]; then
    systemctl mask "$u"
    echo "$u" >> /var/lib/clusterpanel/before/masked-swap
  fi
done
