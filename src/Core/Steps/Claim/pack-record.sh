set -- before
[ ! -d /var/lib/clusterpanel/installed ] || set -- before installed
tar -C /var/lib/clusterpanel --exclude='before/files/*/bin' --exclude='before/files/*/sbin' --exclude=before/files/opt \
  -czf - "$@"
