## Works on hosts without D-Bus too, unlike hostnamectl.
echo @NAME@ | tee /etc/hostname > /proc/sys/kernel/hostname
