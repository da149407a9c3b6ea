program=/usr/local/lib/clusterpanel/apilb-program
gzip -dc > "$program.new"
chmod 755 "$program.new"
if [ "$("$program.new" --version 2>/dev/null)" != @VERSION@ ]; then
  echo "@NOT_RUNNING@"
  # The unit does not start this file. It tells later checks that this version was tried.
  echo @VERSION@ > "$program.new"
  chmod 644 "$program.new"
fi
cat > /usr/local/lib/clusterpanel/apilb-rules.new <<'SCRIPT'
. apilb-rules.sh
SCRIPT
mv -f /usr/local/lib/clusterpanel/apilb-rules.new /usr/local/lib/clusterpanel/apilb-rules
mv -f "$program.new" "$program"
systemctl restart clusterpanel-apilb.service
