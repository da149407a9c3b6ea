. lock-host.sh
leave() {
## A deployment may be waiting for the lock.
[ ! -s /var/lib/clusterpanel/lease ] || return 0
. leave-no-trace.sh
}
trap leave EXIT
## The panel has decided by the owner in the host's facts. A deployment may have claimed the host since.
owner=@OWNER@
[ "$(cut -d ' ' -f 1,2 /var/lib/clusterpanel/lease 2>/dev/null)" = "$owner" ] || exit @OTHER_OWNER@
@SCRIPT@
