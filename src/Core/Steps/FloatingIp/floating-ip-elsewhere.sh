. environment.sh
. floating-ip-functions.sh
if holds_address @NAME@; then echo "this node holds $(shared_address @NAME@)"; else echo right; fi
