# A panel has set this host up. It gets the state back that was recorded before.
unmount_in /run/calico /run/cilium
refuse_mounts_in /var/lib/clusterpanel @TREES@
if [ -e /var/lib/clusterpanel/before/done ]; then
if [ -e @MARK@ ]; then
@STOP@
unmount_in @RUNTIME_TREES@
refuse_mounts_in @RUNTIME_TREES@
fi
@UNDO@
fi
. release-host.sh
