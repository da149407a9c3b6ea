. unclaimed-host.sh
fix=/var/lib/clusterpanel/fixes/@CHECK@
if [ -e "$fix" ]; then
  sh "$fix"
  rm -f "$fix"
fi
. leave-no-trace.sh
