## Reads: $before
# A panel has set this host up. It gets the state back that was recorded before.
if [ -e "$before/done" ]; then
@LEAVE_RUNTIMES@
@UNDO@
else
. remove-other-node.sh
. unmount-data-function.sh
. undo-fixes.sh
fi
. release-host.sh
