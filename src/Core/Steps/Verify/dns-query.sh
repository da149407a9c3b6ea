## Over TCP, the length of each message precedes it in two bytes (RFC 1035 §4.2.2). The server keeps the connection open afterwards.
# shellcheck disable=SC2016 # bash expands it, because sh cannot connect
exec timeout 5 bash -c '
  exec 3<>"/dev/tcp/$0/53" || exit 1
  cat >&3
  set -- $(dd bs=1 count=2 <&3 2>/dev/null | od -An -tu1)
  [ $# = 2 ] || { echo "cluster DNS closed the connection" >&2; exit 1; }
  dd bs=1 count=$(($1 * 256 + $2)) <&3 2>/dev/null
' @ADDRESS@
