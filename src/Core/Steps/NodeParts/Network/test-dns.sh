## Asks twice, because the Service can choose a pod that has just gone. The tenth byte counts the addresses in the response.
# shellcheck disable=SC2016 # bash expands it, because sh cannot connect
resolves() {
  timeout 2 bash -c '
    exec 3<>"/dev/tcp/$0/53" && printf "$1" >&3 || exit 1
    set -- $(dd bs=1 count=10 <&3 2>/dev/null | od -An -tu1)
    [ "${10:-0}" -gt 0 ]
  ' @ADDRESS@ '@QUESTION@' 2> /dev/null
}
! command -v bash > /dev/null || resolves || resolves || echo silent
