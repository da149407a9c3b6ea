. add-on-objects-functions.sh
. publish-gateway-ip-function.sh
k() { @KUBECTL@ "$@"; }
read -r name
manifest=$(manifest_of "$name")
document() { awk -v wanted="$1" '/^---/ { number++; next } number + 0 == wanted' "$manifest"; }
for number in $(seq 0 "$(grep -c '^---' "$manifest")"); do
  kind=$(document "$number" | sed -n 's/^kind: *//p')
  # A Job can delete itself when it ends.
  case $kind in '' | Job) continue ;; esac
  existing=$(document "$number" | k get -f - --ignore-not-found -o name)
  [ "$existing" ] || document "$number" | k apply --server-side --field-manager=clusterpanel -f -
  case $kind in *Role | *RoleBinding) document "$number" | k auth reconcile -f - ;; esac
done
[ "$name" != @GATEWAY@ ] || publish_gateway_ip @ADDRESS@
objects_of "$manifest" | while read -r api kind workload namespace; do
  [ "$api" = apps/v1 ] || continue
  k -n "${namespace:-default}" rollout restart "$kind/$workload"
  # The test that follows says whether the restart has helped.
  k -n "${namespace:-default}" rollout status "$kind/$workload" --timeout 120s || :
done
