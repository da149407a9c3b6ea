. docker-images-function.sh
images_to_copy > images
# In one archive, which has shared layers once, and is never on the disk.
decompress() { xargs docker save < "$1"; }
each_archive() { [ ! -s images ] || "$1" images; }
@IMPORT@
