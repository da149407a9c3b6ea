@LIST_IMAGES@ | sort | comm -23 - @IMAGES_BEFORE@
