. restart-runtime-function.sh
restart_runtime @UNIT@
