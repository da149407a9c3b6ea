# Asks the API server to evict NAMESPACE/NAME if it still has this UID. A third argument makes it a dry run.
# shellcheck disable=SC2317,SC2329
evict() {
  options=$(printf '{"dryRun":[%s],"preconditions":{"uid":"%s"}}' "${3:+\"All\"}" "$2")
  printf '{"apiVersion":"@POLICY@","kind":"Eviction","metadata":{"name":"%s"},"deleteOptions":%s}' "${1#*/}" "$options" |
    @KUBECTL@ create --raw "/api/v1/namespaces/${1%/*}/pods/${1#*/}/eviction${3:+?dryRun=All}" -f -
}
one_line() { printf '%s\n' "$1" | grep -v '^Warning: ' | tr -cs '!-~' ' ' | cut -c 1-600; }
