. pin-functions.sh
our_pins | set_pins '' || :
