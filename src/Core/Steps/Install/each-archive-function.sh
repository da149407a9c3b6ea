## "each_archive COMMAND" calls it for the images of a whole package, or for each piece with images.
each_archive() {
  for archive in @IMAGES@/images.tar @IMAGES@/images-*.tar.zst @IMAGES@/images-*.tar.gz; do
    [ ! -e "$archive" ] || "$1" "$archive"
  done
}
