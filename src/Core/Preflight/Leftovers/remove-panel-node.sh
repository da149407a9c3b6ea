# A panel has set this host up. It gets the state back that was recorded before.
refuse_mounts_at /var/lib/clusterpanel/
if [ -e /var/lib/clusterpanel/before/done ]; then
if [ -e @MARK@ ]; then
@STOP@
fi
@UNDO@
fi
. release-host.sh
