## Prints the addresses of a host that has lost the one of its node.
addresses=$(ip -o -4 addr show scope global | awk '{ split($4, p, "/"); printf " %s", p[1] }')
case "$addresses " in *" @ADDRESS@ "* | " ") ;; *) echo "addresses $(echo "$addresses" | cut -c 1-1000)" ;; esac
