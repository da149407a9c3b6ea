. unclaimed-host.sh
fix=/var/lib/clusterpanel/fixes/@CHECK@
. as-left-functions.sh
. why-fix-stays-function.sh
if [ -e "$fix" ]; then
  why=$(why_fix_stays "$fix")
  [ -z "$why" ] || { echo "the fix stays, because $why" >&2; exit 1; }
  sh "$fix"
  rm -f "$fix"
fi
. leave-no-trace.sh
