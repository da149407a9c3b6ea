(umask 077; mkdir -p ~/.ssh; printf '\n%s\n' @LINE@ >> ~/.ssh/authorized_keys)
