## Prints the addresses of a host that has lost the one of its node.
. floating-ip-functions.sh
addresses=$(ip -o -4 addr show scope global |
  awk -v api="$(shared_address floating-ip)" -v gateway="$(shared_address gateway-ip)" '
    { split($4, p, "/"); if (p[1] != api && p[1] != gateway) printf " %s", p[1] }')
case "$addresses " in *" @ADDRESS@ "* | " ") ;; *) echo "addresses $(echo "$addresses" | cut -c 1-1000)" ;; esac
