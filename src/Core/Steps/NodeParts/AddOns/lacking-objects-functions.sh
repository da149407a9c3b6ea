## Compares the manifest of an add-on with the cluster.
## Reads: $manifest
k() { @KUBECTL@ "$@"; }
document() { awk -v wanted="$number" '/^---/ { count++; next } count + 0 == wanted' "$manifest"; }
is_missing() {
  found=$(document | k get -f - --ignore-not-found -o name 2>&1) || case $found in
    # The object's CRD is missing too.
    *'no matches for kind'* | *'could not find the requested resource'*) return 0 ;;
    *) printf '%s\n' "$found" >&2; exit 1 ;;
  esac
  ! printf '%s\n' "$found" | grep -qE '^[^ ]+/'
}
lacks_permissions() {
  case $kind in *Role | *RoleBinding) ;; *) return 1 ;; esac
  document | k auth reconcile @DRY_RUN@ -f - 2>&1 | grep -qE 'missing (rules|subjects) added'
}
## Prints "NUMBER create|grant KIND [NAMESPACE/]NAME" for each document that the cluster lacks, wholly or in part.
lacking() {
  for number in $(seq 0 "$(grep -c '^---' "$manifest")"); do
    kind=$(document | sed -n 's/^kind: *//p' | tr -d "\"'\r")
    # A Job can delete itself when it ends.
    case $kind in '' | Job) continue ;; esac
    if is_missing; then action=create; elif lacks_permissions; then action=grant; else continue; fi
    object=$(document | k patch --local --type merge -p '{}' -f - -o 'jsonpath={.metadata.namespace}/{.metadata.name}') || exit 1
    echo "$number $action $kind ${object#/}"
  done
}
