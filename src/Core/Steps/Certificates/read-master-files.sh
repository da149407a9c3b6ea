cd /etc/kubernetes || exit 1
set -- pki
for f in *.conf; do [ ! -e "$f" ] || set -- "$@" "$f"; done
tar -cf - "$@"
