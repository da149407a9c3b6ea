. keep-function.sh
. resolved-function.sh
keep /etc/systemd/system/clusterpanel-hosts.service /etc/systemd/system/clusterpanel-hosts.path
@WRITE_LINES@
# A unit restores the lines if somebody else overwrites them, even if the panel is not running.
mkdir -p /usr/local/lib/clusterpanel
cat > /usr/local/lib/clusterpanel/hosts.new <<'SCRIPT'
@KEEPER@
SCRIPT
chmod 755 /usr/local/lib/clusterpanel/hosts.new
mv -f /usr/local/lib/clusterpanel/hosts.new /usr/local/lib/clusterpanel/hosts
cat > /etc/systemd/system/clusterpanel-hosts.service <<'UNIT'
@UNIT@
UNIT
cat > /etc/systemd/system/clusterpanel-hosts.path <<'UNIT'
@PATH_UNIT@
UNIT
# This also reloads the units.
systemctl enable -q clusterpanel-hosts.service clusterpanel-hosts.path
systemctl restart clusterpanel-hosts.path
# cloud-init rewrites the hosts file at every boot if it is configured to manage it.
if cat /etc/cloud/cloud.cfg /etc/cloud/cloud.cfg.d/*.cfg 2>/dev/null |
  grep -Eqi '^ *manage_etc_hosts: *["'\'']?(true|localhost|template)'; then
  keep /etc/cloud/cloud.cfg.d/99-clusterpanel.cfg
  echo 'manage_etc_hosts: false' > /etc/cloud/cloud.cfg.d/99-clusterpanel.cfg
fi
# Programs must get the new address. A cache can return the previous one for some seconds.
if command -v getent >/dev/null 2>&1; then
  nscd -i hosts 2>/dev/null || :
  i=0
  until [ "$(resolved @NAME@)" = @ADDRESS@ ] || [ "$i" = 5 ]; do
    i=$((i + 1))
    sleep 1
  done
fi
