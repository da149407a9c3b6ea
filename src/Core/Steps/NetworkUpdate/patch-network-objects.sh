. patch-function.sh
@COMMANDS@
