@FUNCTIONS@
. stop-container-function.sh
newest() { running @COMPONENT@ | head -n 1; }
old=$(newest)
[ -z "$old" ] || stop_container 0 "$old"
i=0
until now=$(newest) && [ -n "$now" ] && [ "$now" != "$old" ]; do
  i=$((i + 1))
  [ "$i" -lt 300 ] || { echo "kubelet has not started @COMPONENT@ again within 150 s" >&2; exit 1; }
  sleep 0.5
done
