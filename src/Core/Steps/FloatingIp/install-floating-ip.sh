## Reads: $name $script $settings $unit
. keep-function.sh
@FILES@
keep $unit
mkdir -p /etc/clusterpanel
# With the old files, so that it releases the old address. Other peers need only a reload, during which the holder keeps the address.
if ! grep -qsx ADDRESS=@ADDRESS@ $settings || ! wanted_script | cmp -s - $script || ! wanted_unit | cmp -s - $unit; then
  systemctl stop $name 2> /dev/null || :
fi
wanted_script > $script.new
mv -f $script.new $script
wanted_settings > $settings.new
mv -f $settings.new $settings
rm -f "/var/lib/clusterpanel/settings/released-${name#clusterpanel-}"
wanted_unit > $unit
systemctl daemon-reload
systemctl enable -q $name
systemctl reload-or-restart $name
