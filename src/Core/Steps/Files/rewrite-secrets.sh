# An empty patch is stored only if the Secret has another key. Unlike "kubectl replace", it keeps annotations and has no conflicts.
rewrite() {
  @KUBECTL@ get secrets --all-namespaces --no-headers > listed || return
  [ -s listed ] || return 0
  awk '{ printf "---\napiVersion: v1\nkind: Secret\nmetadata:\n  namespace: \"%s\"\n  name: \"%s\"\n", $1, $2 }' listed |
    @KUBECTL@ patch -f - --type merge -p '{}' > /dev/null 2> errors && return
  # Somebody can have deleted one in the meantime.
  [ -s errors ] && ! grep -v -e '(NotFound)' -e '^Warning:' errors >&2
}
# A request can time out, for example at a webhook.
rewrite || rewrite || rewrite
echo "Secrets stored again: $(wc -l < listed)"
