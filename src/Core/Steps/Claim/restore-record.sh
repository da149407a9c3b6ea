# An incomplete record must not be mistaken for a complete one.
new=/var/lib/clusterpanel/record.new
rm -rf "$new"
mkdir -p "$new"
tar -C "$new" --no-same-owner -xzf -
[ -e "$new/before/done" ]
rm -rf /var/lib/clusterpanel/before
if [ -d "$new/installed" ]; then mkdir -p /var/lib/clusterpanel/installed; cp -a "$new/installed/." /var/lib/clusterpanel/installed/; fi
mv "$new/before" /var/lib/clusterpanel/before
rm -rf "$new"
