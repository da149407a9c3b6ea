read -r wanted path staged
. write-wanted-file.sh
