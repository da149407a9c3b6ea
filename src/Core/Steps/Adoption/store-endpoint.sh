. endpoint-functions.sh
with_endpoint kube-public cluster-info
[ "$now" = "$wanted" ] || printf %s "$wanted" | @KUBECTL@ replace -f -
with_endpoint kube-system kube-proxy
if [ "$now" != "$wanted" ]; then
  # With the mark, the next attempt knows that the restart is still due.
  mkdir -p "${restart_mark%/*}"
  : > $restart_mark
  printf %s "$wanted" | @KUBECTL@ replace -f -
fi
if [ -e $restart_mark ]; then
  [ -z "$(@KUBECTL@ -n kube-system get daemonset kube-proxy --ignore-not-found -o name)" ] ||
    @KUBECTL@ -n kube-system rollout restart daemonset/kube-proxy
  rm $restart_mark
fi
