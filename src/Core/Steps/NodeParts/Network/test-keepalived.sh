## keepalived has no endpoint, but wakes every second for its check.
read -r process < /run/clusterpanel-@NAME@/vrrp.pid || exit 0
wakes() { grep ^voluntary_ctxt_switches "/proc/$process/status"; }
before=$(wakes) || exit 0
for _ in 1 2 3; do
  sleep 1
  [ "$(wakes)" = "$before" ] || exit 0
done
echo stalled
