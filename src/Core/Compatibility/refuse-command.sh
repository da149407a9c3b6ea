cat > /dev/null; echo '@REASON@' >&2; exit 1
