. publish-gateway-ip-function.sh
can_publish || exit 0
## The rollout waits for a node that is down, and continues by itself when that returns.
if @KUBECTL@ get nodes | grep -q NotReady; then echo stalled; exit 0; fi
state=$(@KUBECTL@ -n traefik rollout status --watch=false daemonset/traefik) || exit 1
case $state in *'successfully rolled out'*) ;; *) echo "$state" >&2; exit 1 ;; esac
