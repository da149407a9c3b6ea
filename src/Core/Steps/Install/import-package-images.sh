. record-images-before.sh
. decompress-function.sh
. each-archive-function.sh
@IMPORT@
mark() { : > "$1.imported"; }
each_archive mark
@PIN@
