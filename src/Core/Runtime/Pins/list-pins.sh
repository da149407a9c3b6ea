. environment.sh
. sandbox-image-function.sh
. pin-functions.sh
names=$(our_pins) || exit
echo "$names" | grep -vxF "$(sandbox)" || :
