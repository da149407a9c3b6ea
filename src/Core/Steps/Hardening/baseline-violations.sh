## The API server judges the running pods of each namespace that would get the level. The response names one pod of each kind of violation.
. environment.sh
level=pod-security.kubernetes.io/enforce
said=$(@KUBECTL@ label namespaces --dry-run=server -l "!$level" --field-selector @NAMESPACES@ "$level=baseline" 2>&1 > /dev/null) ||
  { echo "$said" >&2; exit 1; }
echo "$said" | awk -F '"' '
  /^Warning: existing pods in namespace / { namespace = $2; next }
  sub(/^Warning: /, "") { print substr(namespace "/" $0, 1, 300) }' | head -n 50
