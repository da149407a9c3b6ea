. environment.sh
@HAS_JOINED@ || { echo "joined not"; exit 0; }
for unit in @UNITS@; do
  echo "unit $unit $(systemctl is-active "$unit") $(systemctl is-enabled "$unit" 2>/dev/null)"
done
@PARTS@
@OF_ITS_ROLE@
@PODS@
@CAUSES@
@INSTALLED@
wait
[ -z "$(ls -A @PUT_ASIDE@ 2>/dev/null)" ] || echo "stopped for a removal"
@READ_LINES@ | sed 's/^/hosts /'
