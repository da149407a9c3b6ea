printf '%s\n' @IMAGES@ |
  sort | comm -13 @IMAGES_BEFORE@ - >> @IMPORTED@
load() { decompress "$1" | docker load -q; }
each_archive load
