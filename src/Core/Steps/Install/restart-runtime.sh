mkdir -p /etc/cni/net.d
systemctl restart @RUNTIME@
