## "resolves ADDRESS" asks twice, because a Service can choose a pod that has just gone.
## The tenth byte counts the addresses in the response.
# shellcheck disable=SC2016 # bash expands it, because sh cannot connect
answers() {
  timeout 2 bash -c '
    exec 3<>"/dev/tcp/$0/53" && printf "$1" >&3 || exit 1
    set -- $(dd bs=1 count=10 <&3 2>/dev/null | od -An -tu1)
    [ "${10:-0}" -gt 0 ]
  ' "$1" '@QUESTION@' 2> /dev/null
}
resolves() { answers "$1" || answers "$1"; }
