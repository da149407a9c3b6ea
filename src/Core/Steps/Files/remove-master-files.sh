# The files of the settings, and the folders that were made for them.
LC_ALL=C sort -ru /var/lib/clusterpanel/settings/made 2>/dev/null | while read -r made; do
  if [ -d "$made" ]; then rmdir "$made" 2>/dev/null || :; else rm -f "$made" "$made.clusterpanel"; fi
done
