## Writes the standard input to $staged$path, if it has the checksum $wanted.
## Reads: $path $staged $wanted
records=/var/lib/clusterpanel/settings
mkdir -p "$records"
chmod 700 "$records"
echo "$wanted $path" >> "$records/written"
# Cleaning the host deletes these.
made=$path
while [ "$made" ] && [ ! -e "$made" ]; do
  echo "$made" >> "$records/made"
  made=${made%/*}
done
mkdir -p "$staged${path%/*}"
to=$(readlink -f "$staged$path")
umask 077
cat > "$to.clusterpanel"
# A lost connection ends the input early.
[ "$(sha256sum < "$to.clusterpanel" | cut -c 1-64)" = "$wanted" ] || { echo "$path has not arrived completely" >&2; exit 1; }
sync
mv -f "$to.clusterpanel" "$to"
sync
echo "wrote $to"
