. unclaimed-host.sh
## The script that undoes the fix, on standard input, is stored before the change. The last fix is undone first.
fix=/var/lib/clusterpanel/fixes/@CHECK@
cat > /var/lib/clusterpanel/fix.new
if [ -e "$fix" ]; then cat "$fix" >> /var/lib/clusterpanel/fix.new; fi
mv -f /var/lib/clusterpanel/fix.new "$fix"
. fixed-files-function.sh
## For why-fix-stays-function.sh. A fix that fails can have written them too.
trap 'fixed_files @CHECK@ | xargs -r cksum 2> /dev/null | sed "s/^/# wrote /" >> "$fix"' EXIT
@SCRIPT@
