## "keep FILE..." saves files before their first change. Later calls do nothing.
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
      echo "$kept" >> /var/lib/clusterpanel/before/kept
    fi
  done
}
