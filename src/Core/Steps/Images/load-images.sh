## Reads: $folder
@FUNCTIONS@
. record-images-before.sh
. decompress-function.sh
mkdir -p $folder
each_archive() {
  for piece in $(wanted | cut -d ' ' -f 1 | uniq); do [ ! -e "$folder/$piece.tar.gz" ] || "$1" "$folder/$piece.tar.gz"; done
}
@IMPORT@
# Docker keeps an image that a container uses. kubelet collects it later.
for name in $(unwanted); do
  echo "$name" | set_pins '' || :
  @REMOVE@ "$name" || :
done
wanted | while read -r piece name; do
  if [ -e "$folder/$piece.tar.gz" ] || is_loaded "$piece" "$name"; then echo "$piece $name"; fi
done > $folder/loaded.new
cut -d ' ' -f 2 $folder/loaded.new | set_pins pinned
mv -f $folder/loaded.new $folder/loaded
rm -f $folder/*.tar.gz*
