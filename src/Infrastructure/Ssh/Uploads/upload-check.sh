. upload-names.sh
if [ -d "$t" ]; then echo "$t is a directory" >&2; exit 1; fi
for f in "$t".*.part "$t".*.part.pid; do
  case "$f" in "$p"|"$p.pid") ;; *) rm -f "$f" ;; esac
done
if [ -f "$p.pid" ]; then
  read -r old <"$p.pid" || old=
  case "$old" in
    ''|*[!0-9]*) ;;
    *) if [ "$(readlink "/proc/$old/fd/1" 2>/dev/null)" = "$p" ]; then kill "$old" 2>/dev/null || :; fi ;;
  esac
  rm -f "$p.pid"
fi
if [ -f "$t" ] && [ "$(sha256sum <"$t")" = "$s  -" ]; then rm -f "$p"; echo present; exit 0; fi
n=0
if [ -f "$p" ]; then n=$(wc -c <"$p"); fi
echo "part $((n))"
echo "free $(df -Pk "$d" | sed -n '2s/^.* \([0-9][0-9]*\)  *[0-9][0-9]*% .*$/\1/p')"
