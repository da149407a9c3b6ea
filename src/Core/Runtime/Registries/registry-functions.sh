## For "configure", which only compares unless $writes is set. Standard input has a line "SERVER BASE64" for each login.
## $logins has these lines, $state is the folder of the panel's records, and $differs is set if a file is not as wanted.
## Reads: $writes
## Sets: $differs $logins $state $writes
. within-function.sh
logins=$(cat)
state=/var/lib/clusterpanel/registries
# Cleaning removes what this list names.
made=/var/lib/clusterpanel/settings/made
writes='' differs='' wanted=''
# shellcheck disable=SC2034 # only the comparison reads it
differ() { differs=yes; }
sum() { sha256sum | cut -c 1-64; }
is_ours() { grep -qsxF "$(sum < "$1") $1" "$state/files"; }
# "put FILE TEXT". A file that its owner has edited stays until the settings need another text.
put() {
  wanted="$wanted $1"
  new=$(printf '%s\n' "$2" | sum)
  if [ -e "$1" ]; then
    [ "$(sum < "$1")" != "$new" ] || return 0
    if ! is_ours "$1"; then
      [ "$(grep -sF " $1" "$state/files" | tail -n 1)" = "$new $1" ] || refuse owned "$1"
      return 0
    fi
  fi
  differ
  [ "$writes" ] || return 0
  part=$1
  while [ "$part" ] && [ ! -e "$part" ]; do echo "$part" >> "$made"; part=${part%/*}; done
  echo "$new $1" >> "$state/files"
  (umask 022 && mkdir -p "${1%/*}")
  printf '%s\n' "$2" > "$1.clusterpanel"
  sync
  mv -f "$1.clusterpanel" "$1"
}
remove_others() {
  [ -e "$state/files" ] || return 0
  while read -r _ other; do
    case "$wanted " in *" $other "*) continue ;; esac
    { [ -e "$other" ] && is_ours "$other"; } || continue
    differ
    [ "$writes" ] || return 0
    rm "$other"
    # Even an empty folder hides containerd's _default.
    if grep -qxF "${other%/*}" "$made"; then rmdir "${other%/*}" 2>/dev/null || :; fi
    grep -vxF "$other" "$made" > "$made.new" || :
    mv -f "$made.new" "$made"
  done < "$state/files"
}
# "switch UNIT FILE TEXT" replaces the runtime's own configuration, with "activate" and "is_up". A copy stays until that has worked.
switch() {
  [ -e "$state/previous" ] || [ "$3" != "$(cat "$2" 2>/dev/null)" ] || return 0
  differ
  [ "$writes" ] || return 0
  real=$(readlink -f "$2")
  printf '%s\n' "$3" > "$real.clusterpanel"
  [ -e "$real" ] || : > "$real"
  cp -p "$real" "$state/copy"
  sync
  if [ -e "$state/previous" ]; then rm "$state/copy"; else mv "$state/copy" "$state/previous"; fi
  mv -f "$real.clusterpanel" "$real"
  if activate && within 60 is_up; then rm "$state/previous"; return; fi
  # Without lines that can quote a login.
  said=$(journalctl -u "$1" -n 200 -o cat --no-pager | grep -iE 'invalid|fatal|level=error|failed to' | grep -vi auth | tail -n 3)
  cp -p "$state/previous" "$real.clusterpanel"
  mv -f "$real.clusterpanel" "$real"
  activate
  rm "$state/previous"
  echo "$1 did not work with the new $2, and has the previous one again: $said" >&2
  exit 1
}
