. runtime-update-functions.sh
choose_parts
check_parts
