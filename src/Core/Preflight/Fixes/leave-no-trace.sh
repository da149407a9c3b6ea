## Nothing of the panel remains on a host that has never been a node.
if rmdir /var/lib/clusterpanel/fixes 2>/dev/null; then
  rm -f /var/lib/clusterpanel/lock
  rmdir /var/lib/clusterpanel 2>/dev/null || :
fi
