. upload-names.sh
o=@OFFSET@
if [ "$o" = 0 ]; then rm -f "$p"; umask 077; : >"$p"; fi
[ "$(($(wc -c <"$p")))" = "$o" ] || { echo @STOPPED@; exit @MOVED@; }
sh -c 'echo $$ >"$1.pid"; exec cat >>"$1"' sh "$p" || { r=$?; echo @STOPPED@; exit "$r"; }
