read -r address
case "$address" in *[!0-9.]*|"") echo "no address was given" >&2; exit 1 ;; esac
@WRITE_LINES@
