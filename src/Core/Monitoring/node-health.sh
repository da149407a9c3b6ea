. environment.sh
## kubelet's files are on the data disk, so without it the host looks as if it had never joined.
@DATA_DISK@
@HAS_JOINED@ || { wait; echo "joined not"; exit 0; }
for unit in @UNITS@; do
  echo "unit $unit $(systemctl is-active "$unit") $(systemctl is-enabled "$unit" 2>/dev/null)"
done
@PARTS@
@OF_ITS_ROLE@
@PODS@
@EXITS@
@INSTALLED@
wait
[ -z "$(ls -A @PUT_ASIDE@ 2>/dev/null)" ] || echo "stopped for a removal"
@READ_LINES@ | sed 's/^/hosts /'
