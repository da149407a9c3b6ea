. environment.sh
@KUBECTL@ get --ignore-not-found -o yaml -f - <<'OBJECTS'
@OBJECTS@
OBJECTS
