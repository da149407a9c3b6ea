## A runtime does not say which archive an image came from, so the file "loaded" keeps the lines of "wanted" that the node has got.
## $folder has that file.
## Sets: $folder
folder=@FOLDER@
wanted() { sed '/^$/d' <<'IMAGES'
@WANTED@
IMAGES
}
is_loaded() { grep -qsxF "$1 $2" $folder/loaded; }
unwanted() { cut -d ' ' -f 2 $folder/loaded 2> /dev/null | grep -vxF "$(wanted | cut -d ' ' -f 2)" || :; }
@PINS@
