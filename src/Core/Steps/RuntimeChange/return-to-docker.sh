. runtime-change-functions.sh
roll_back
