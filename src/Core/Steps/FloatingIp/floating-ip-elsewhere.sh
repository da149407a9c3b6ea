. environment.sh
. floating-ip-functions.sh
if holds_floating_ip; then echo "this master holds $floating_ip"; else echo right; fi
