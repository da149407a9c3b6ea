## "unit_is_on NAME" succeeds if the unit of a floating IP runs, or starts with the host.
unit_is_on() { systemctl is-active -q "clusterpanel-$1" || systemctl is-enabled -q "clusterpanel-$1" 2> /dev/null; }
