decompress() { cat "$1"; }
each_archive() { "$1" @FILE@; }
@IMPORT@
rm @FILE@
