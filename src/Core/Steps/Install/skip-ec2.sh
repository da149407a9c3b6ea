grep -qis amazon /sys/class/dmi/id/sys_vendor /sys/class/dmi/id/bios_version || echo 'Environment="AWS_EC2_METADATA_DISABLED=true"'
