# The disk of a data directory can have come after the boot.
[ ! -e /usr/local/lib/clusterpanel/mount-data ] || sh /usr/local/lib/clusterpanel/mount-data
@HAS_JOINED@ || { echo "@NOT_JOINED@" >&2; exit 1; }
for unit in @RUNTIME@.service kubelet.service; do
  systemctl enable -q "$unit"
  systemctl is-active -q "$unit" || { systemctl reset-failed "$unit" 2>/dev/null || :; systemctl restart "$unit" || :; }
done
for manifest in @PUT_ASIDE@/*.yaml; do
  [ ! -e "$manifest" ] || mv -f "$manifest" /etc/kubernetes/manifests/
done
