# The unit releases its address.
stop_sharing() { [ ! -e "/etc/systemd/system/clusterpanel-$1.service" ] || systemctl disable -q --now "clusterpanel-$1" || :; }
