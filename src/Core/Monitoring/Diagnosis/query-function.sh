## "query ARGUMENT..." runs kubectl. "list TEMPLATE ARGUMENT..." prints only some fields of objects, so that a large cluster's list stays
## small, and the environment of pods stays on the host. Templates pass free text through urlquery, so that it contains no separator.
query() {
  timeout 15 @KUBECTL@ "$@" || { [ $? != 124 ] || echo "kubectl got no response within 15 s." >&2; exit 1; }
}
list() {
  template=$1
  shift
  query get "$@" -o "go-template={{range .items}}$template{{println}}{{end}}"
}
