## "is_in_use FILE" succeeds if this master's API server has started since the file last changed, or reads it again by itself.
is_in_use() {
  server=$(pgrep -o -f -- '^kube-apiserver[^ ]* .*--etcd-servers') || return 1
  grep -qa 'automatic-reload=true' "/proc/$server/cmdline" ||
    [ "$(stat -L -c %Y "$1")" -le $(($(date +%s) - $(ps -o etimes= -p "$server") + 1)) ]
}
