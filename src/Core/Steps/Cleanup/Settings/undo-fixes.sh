# Undoes the fixes of the preflight checks from before the deployment.
. why-fix-stays-function.sh
for fix in /var/lib/clusterpanel/fixes/*; do
  [ -f "$fix" ] || continue
  why=$(why_fix_stays "$fix")
  if [ "$why" ]; then echo "the fix of the preflight check ${fix##*/} stays, because $why"; else sh "$fix" || continue; fi
  rm -f "$fix"
done
