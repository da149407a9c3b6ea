@NETWORK_FUNCTIONS@
. recorded-files-functions.sh
. settings-functions.sh
. unmount-data-function.sh
. remove-network.sh
. finish-rejoin.sh
. remove-files.sh
. restore-settings.sh
