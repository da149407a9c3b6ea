# The unit releases its address.
if [ -e /etc/systemd/system/clusterpanel-floating-ip.service ]; then systemctl disable -q --now clusterpanel-floating-ip || :; fi
