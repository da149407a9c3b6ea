systemctl is-active -q clusterpanel-apilb.service || { echo "the unit does not run"; exit 0; }
systemctl is-enabled -q clusterpanel-apilb.service || { echo "the unit is not enabled"; exit 0; }
echo "@SCRIPT_HASH@  /usr/local/lib/clusterpanel/apilb" | sha256sum -c --status || { echo "the script is from another version"; exit 0; }
echo "@UNIT_HASH@  /etc/systemd/system/clusterpanel-apilb.service" | sha256sum -c --status ||
  { echo "the unit is from another version"; exit 0; }
[ -s /etc/clusterpanel/ca.crt ] || { echo "the CA certificate is missing"; exit 0; }
@CA_IS_THE_CLUSTERS@ || { echo "the CA certificate is not the cluster's"; exit 0; }
cat <<'CONF' | cmp -s - /etc/clusterpanel/apilb.conf || { echo "the configuration differs"; exit 0; }
@CONFIGURATION@
CONF
echo right
