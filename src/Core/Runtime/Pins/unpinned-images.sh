. pin-functions.sh
printf '%s\n' @IMAGES@ | grep -vxF "$(pinned)"
