. unclaimed-host.sh
## The script that undoes the fix, on standard input, is stored before the change. The last fix is undone first.
fix=/var/lib/clusterpanel/fixes/@CHECK@
cat > /var/lib/clusterpanel/fix.new
if [ -e "$fix" ]; then cat "$fix" >> /var/lib/clusterpanel/fix.new; fi
mv -f /var/lib/clusterpanel/fix.new "$fix"
@SCRIPT@
