@HAS_JOINED@ || { echo "it has not joined"; exit 0; }
for unit in @RUNTIME@.service kubelet.service; do
  ## systemd keeps starting a unit that exits. Later steps remove or name the cause.
  state=$(systemctl is-active "$unit")
  case $state in active | activating) ;; *) echo "$unit is $state"; exit 0 ;; esac
  systemctl is-enabled -q "$unit" || { echo "$unit is $(systemctl is-enabled "$unit" 2>/dev/null)"; exit 0; }
done
for manifest in @PUT_ASIDE@/*.yaml; do
  [ ! -e "$manifest" ] || { echo "${manifest##*/} is set aside for a removal"; exit 0; }
done
echo right
