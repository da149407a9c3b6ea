. environment.sh
group=policy.networking.k8s.io
kinds=$(@KUBECTL@ get crd --ignore-not-found -o name adminnetworkpolicies.$group baselineadminnetworkpolicies.$group) || exit
for kind in $kinds; do @KUBECTL@ get "${kind#*/}" -o name || exit; done
