## "stop_sharing NAME" stops and disables the unit of a floating IP, if the host has it.
# The unit releases its address.
stop_sharing() { [ ! -e "/etc/systemd/system/clusterpanel-$1.service" ] || systemctl disable -q --now "clusterpanel-$1" || :; }
