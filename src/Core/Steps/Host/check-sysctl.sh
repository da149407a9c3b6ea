[ "$(cat /proc/sys/@FILE@ 2>/dev/null)" = @VALUE@ ] || { echo "@NAME@ is not @VALUE@"; exit 0; }
