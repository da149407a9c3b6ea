. part-version-functions.sh
. trial-pod-functions.sh
. runtime-roll-back-functions.sh
roll_back
