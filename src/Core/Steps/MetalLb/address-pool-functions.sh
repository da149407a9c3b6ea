## "wrong_objects" prints the kinds of the panel's two objects of MetalLB that differ from the settings. It prints "uninstalled" if
## the cluster has ranges but no MetalLB, and fails if the API does not tell.
## Sets: $ranges
ranges='@RANGES@'
in_metallb() { @KUBECTL@ -n metallb-system "$@"; }
wrong_objects() {
  definition=$(in_metallb get crd ipaddresspools.metallb.io --ignore-not-found -o name) || return 1
  if [ -z "$definition" ]; then
    [ -z "$ranges" ] || echo uninstalled
    return 0
  fi
  for kind in L2Advertisement IPAddressPool; do
    live=$(in_metallb get "$kind" clusterpanel --ignore-not-found -o 'jsonpath={.kind} {.spec.addresses[*]}') || return 1
    if [ -z "$ranges" ]; then [ -z "$live" ]
    elif @REPLACE@ && [ "$kind" = IPAddressPool ]; then [ "$live" = "$kind $ranges" ]
    else [ "$live" ]
    fi || echo "$kind"
  done
}
