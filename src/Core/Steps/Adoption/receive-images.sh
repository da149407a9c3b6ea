read -r offset _
umask 077
[ "$offset" != 0 ] || : > @FILE@
[ "$(wc -c < @FILE@)" -eq "$offset" ] || { echo "@FILE@ has changed during the transfer" >&2; exit 1; }
cat >> @FILE@
