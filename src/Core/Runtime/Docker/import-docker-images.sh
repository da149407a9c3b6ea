printf '%s\n' @IMAGES@ |
  sort | comm -13 @IMAGES_BEFORE@ - > @IMPORTED@
docker load -q -i @ARCHIVE@
