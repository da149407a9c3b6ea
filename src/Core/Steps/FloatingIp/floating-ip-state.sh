## Reads: $name $script $settings $unit
. environment.sh
@FILES@
wanted_settings | cmp -s - $settings || { echo "the configuration differs"; exit 0; }
wanted_script | cmp -s - $script || { echo "the script is from another version"; exit 0; }
wanted_unit | cmp -s - $unit || { echo "the unit is from another version"; exit 0; }
systemctl is-enabled -q $name || { echo "the unit is not enabled"; exit 0; }
systemctl is-active -q $name || { echo "the unit does not run"; exit 0; }
## A command can have been killed before it told the unit of the new settings.
[ -z "$(find $settings -newer /run/$name/keepalived.conf 2> /dev/null)" ] ||
  { echo "the unit has older settings"; exit 0; }
echo right
