## Records the runtime's images once, before the first import.
# If the container runtime existed before, cleaning the host removes only the images that are imported now.
if [ ! -e @IMAGES_BEFORE@ ]; then
  mkdir -p /var/lib/clusterpanel/before
  @LIST_IMAGES@ | sort > @IMAGES_BEFORE@.new
  mv -f @IMAGES_BEFORE@.new @IMAGES_BEFORE@
fi
