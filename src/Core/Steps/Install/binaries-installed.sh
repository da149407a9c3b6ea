@UNIT_FUNCTIONS@
@MISSING_PLUGINS@
. other-networks-function.sh
cd @BIN@ || exit 1
for f in *; do
  ## Sealos's installer, and the script that its unit runs before kubelet.
  case "$f" in sealos | kubelet-pre-start.sh) continue ;; esac
  ## The package's copy would come first, and can lack its libraries.
  [ ! -e "/usr/local/lib/clusterpanel-tools/bin/$f" ] || continue
  cmp -s "$f" "/usr/bin/$f" || { echo "/usr/bin/$f differs from the package's"; exit 0; }
done
[ -z "$(missing_plugins)" ] || { echo "CNI plugins of the package are missing in /opt/cni/bin"; exit 0; }
[ -z "$(other_networks)" ] || { echo "pods would use a network that is not the cluster's: $(other_networks | head -n 1)"; exit 0; }
. check-kubelet-unit.sh
. sealos-flags-function.sh
! has_sealos_flags || { echo "kubelet's unit has the flags of an earlier cluster"; exit 0; }
systemctl is-enabled -q kubelet || { echo "kubelet is not enabled"; exit 0; }
echo right
