. own-lease-function.sh
for name in kube-controller-manager kube-scheduler; do
  if ! own_lease "$name" || [ "$age" -le "$duration" ]; then continue; fi
  # The test fails if a leader has taken the Lease in the meantime. Without the patch, candidates only wait longer.
  @KUBECTL@ -n kube-system patch lease "$name" --type json -p '[
    {"op": "test", "path": "/spec/renewTime", "value": "'"$renewed"'"},
    {"op": "replace", "path": "/spec/holderIdentity", "value": ""}]' || :
done
