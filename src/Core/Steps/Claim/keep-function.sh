## "keep FILE..." saves files before their first change. When the script ends, the record gets their checksums.
. as-left-functions.sh
trap note_sums EXIT
keep() {
  mkdir -p /var/lib/clusterpanel/before
  for kept in "$@"; do
    if ! grep -qxF "$kept" /var/lib/clusterpanel/before/kept 2>/dev/null; then
      folder=${kept%/*}
      while [ -n "$folder" ] && [ ! -d "$folder" ]; do
        echo "$folder" >> /var/lib/clusterpanel/before/made
        folder=${folder%/*}
      done
      if [ -e "$kept" ] || [ -L "$kept" ]; then
        mkdir -p "/var/lib/clusterpanel/before/files${kept%/*}"
        cp -a "$kept" "/var/lib/clusterpanel/before/files$kept"
        echo "$kept" >> /var/lib/clusterpanel/before/copied
      fi
      will_write "$kept"
      echo "$kept" >> /var/lib/clusterpanel/before/kept
    else
      will_edit "$kept"
    fi
  done
}
