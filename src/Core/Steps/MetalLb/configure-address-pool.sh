## MetalLB's controller checks a pool with a webhook, which apply_manifest waits for.
. apply-manifest-function.sh
. address-pool-functions.sh
object=$(mktemp)
trap 'rm -f "$object"' EXIT
wrong=$(wrong_objects)
for kind in $wrong; do
  case $kind in
    uninstalled) echo 'The cluster has no MetalLB. Apply the add-on metallb.' >&2; exit 1 ;;
    IPAddressPool) spec="{addresses: [$(echo "$ranges" | sed 's/ /, /g')], avoidBuggyIPs: true}" ;;
    *) spec='{ipAddressPools: [clusterpanel]}' ;;
  esac
  printf '%s\n' 'apiVersion: metallb.io/v1beta1' "kind: $kind" 'metadata: {name: clusterpanel, namespace: metallb-system}' \
    "spec: $spec" > "$object"
  if [ "$ranges" ]; then apply_manifest "$object" clusterpanel true true; else in_metallb delete "$kind" clusterpanel; fi
done
