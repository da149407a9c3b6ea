. environment.sh
. container-functions.sh
. container-log-functions.sh
log_of @NAME@ 2>&1 | cut -c 1-4000
