. pin-functions.sh
set_pins ''
