. floating-ip-functions.sh
! holds_floating_ip || echo "holds $floating_ip"
