. decompress-function.sh
for piece in files programs; do
  for archive in "@FOLDER@/$piece.tar.zst" "@FOLDER@/$piece.tar.gz"; do
    [ -e "$archive" ] || continue
    # tar accepts input that ends between two files.
    { decompress "$archive" || : > failed; } | tar -xf - -C @FOLDER@ --no-same-owner
    [ ! -e failed ] || exit 1
    # Downloaded programs are not executable, and an upgrade runs them from here.
    [ "$piece" = files ] || chmod -R u+x @FOLDER@/kube/bin
    : > "@FOLDER@/has-$piece"
    rm -f "$archive"
  done
done
