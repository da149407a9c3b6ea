read -r wanted manner path
staged=
if [ -e "$path" ]; then
  found=$(sha256sum < "$path" | cut -c 1-64)
  if [ "$found" = "$wanted" ] || [ "$manner" = yields ]; then exec cat > /dev/null; fi
  if ! echo "$found $path" | grep -qsxFf /var/lib/clusterpanel/settings/written; then
    copy=$path.before-restore-$(date -u +%Y%m%d-%H%M%S)
    cp -p "$path" "$copy"
    echo "this host's own $path is kept as $copy"
  fi
fi
. write-wanted-file.sh
