## Prints the addresses of a host that has lost the one of its node.
. floating-ip-functions.sh
addresses=$(ip -o -4 addr show scope global |
  awk -v floating="$floating_ip" '{ split($4, p, "/"); if (p[1] != floating) printf " %s", p[1] }')
case "$addresses " in *" @ADDRESS@ "* | " ") ;; *) echo "addresses $(echo "$addresses" | cut -c 1-1000)" ;; esac
