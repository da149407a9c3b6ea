# On a host that has left the cluster, nothing would remove the unit again.
[ -e /var/lib/clusterpanel/before/done ] || @HAS_JOINED@ || { echo "@NOT_JOINED@" >&2; exit 1; }
. keep-function.sh
keep /etc/systemd/system/clusterpanel-apilb.service
mkdir -p /usr/local/lib/clusterpanel /etc/clusterpanel
# The unit may be running and uses these files, so it must never read an incomplete one.
put() { chmod "$2" "$1.new"; mv -f "$1.new" "$1"; }
cat > /etc/clusterpanel/ca.crt.new
grep -q -e '^-----END CERTIFICATE-----' /etc/clusterpanel/ca.crt.new || { echo "the CA certificate is incomplete" >&2; exit 1; }
put /etc/clusterpanel/ca.crt 644
cat > /etc/clusterpanel/apilb.conf.new <<'CONF'
@CONFIGURATION@
CONF
put /etc/clusterpanel/apilb.conf 644
cat > /usr/local/lib/clusterpanel/apilb.new <<'SCRIPT'
. apilb.sh
SCRIPT
put /usr/local/lib/clusterpanel/apilb 755
cat > /etc/systemd/system/clusterpanel-apilb.service <<'UNIT'
@UNIT@
UNIT
systemctl daemon-reload
systemctl enable -q clusterpanel-apilb.service
systemctl restart clusterpanel-apilb.service
