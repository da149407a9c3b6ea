. environment.sh
@MISSING_FUNCTION@
first=$(missing)
[ -z "$first" ] || { echo "$first is missing"; exit 0; }
. each-archive-function.sh
## An image can have the same name as the package's, and other content.
check() { [ -e "$1.imported" ] || { echo "${1##*/} is not imported"; exit 0; }; }
each_archive check
@CHECK_PINS@
echo complete
