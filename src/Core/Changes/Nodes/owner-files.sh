. environment.sh
rejoins=@REJOINS@
. owner-files-function.sh
owner_files | head -n 1000
