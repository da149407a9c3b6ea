aside=@ASIDE@
[ -d "$aside" ] || exit 0
(cd "$aside" && find . ! -type d) | cut -c 2- | while IFS= read -r file; do
  if cmp -s "$aside$file" "$file"; then continue; fi
  mkdir -p "${file%/*}"
  rm -f "$file"
  cp -a "$aside$file" "$file"
  echo "put $file back"
done
sync
rm -rf "$aside"
