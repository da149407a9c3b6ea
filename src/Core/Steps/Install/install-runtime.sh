mkdir -p /var/lib/clusterpanel/installed
. keep-function.sh
@INSTALL@
systemctl daemon-reload
systemctl enable -q @RUNTIME@
systemctl restart @RUNTIME@
