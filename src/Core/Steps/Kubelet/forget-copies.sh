. rollback-copies-functions.sh
forget_copies
