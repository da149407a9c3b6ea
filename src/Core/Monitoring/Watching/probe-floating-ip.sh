. floating-ip-functions.sh
! holds_address floating-ip || echo "holds it"
