## Prints the archives that the node needs, and the names that it is to remove.
## Reads: $folder
. environment.sh
@FUNCTIONS@
have=$(pinned) || exit
wanted | while read -r piece name; do
  is_loaded "$piece" "$name" && echo "$have" | grep -qxF "$name" && [ ! -e "$folder/$piece.tar.gz" ] || echo "$piece"
done
unwanted
