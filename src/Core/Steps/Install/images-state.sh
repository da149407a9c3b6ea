. environment.sh
@MISSING_FUNCTION@
first=$(missing)
[ -z "$first" ] || { echo "$first is missing"; exit 0; }
@CHECK_PINS@
echo complete
