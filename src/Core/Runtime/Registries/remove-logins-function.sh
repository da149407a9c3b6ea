## "remove_logins FILE" takes the panel's passwords out of a runtime's settings, and fails if there are none. Programs that write such a
## file again drop the panel's marks, so it also looks for the values, of which the host has checksums.
without_logins() {
  sed '/^# clusterpanel begin/,/^# clusterpanel end/d' "$1" | while IFS= read -r line || [ "$line" ]; do
    case $line in *auth*) words=$(printf %s "$line" | tr -c 'A-Za-z0-9+/=' ' ') ;; *) words= ;; esac
    for word in $words; do
      ! grep -qsx "$(printf %s "$word" | sha256sum)" /var/lib/clusterpanel/registries/auths || line=${line%%"$word"*}${line#*"$word"}
    done
    printf '%s\n' "$line"
  done
}
remove_logins() {
  [ -f "$1" ] && [ "$(without_logins "$1")" != "$(cat "$1")" ] || return 1
  will_edit "$1"
  real=$(readlink -f "$1")
  { cp -p "$real" "$real.clusterpanel" && without_logins "$1" > "$real.clusterpanel" && mv -f "$real.clusterpanel" "$real"; } || exit
}
