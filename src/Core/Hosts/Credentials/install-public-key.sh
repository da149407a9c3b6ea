set -eu
. environment.sh
## The public key arrives on standard input, as a line of authorized_keys.
IFS= read -r line
## The user who logged in writes the file. So it belongs to them, and a link in their folder cannot make root write elsewhere.
as_user() {
  if [ -n "${SUDO_USER:-}" ]; then sudo -n -H -u "$SUDO_USER" -- "$@"; else "$@"; fi
}
as_user sh -s -- "$line" <<'END'
set -eu
umask 077
mkdir -p ~/.ssh
file=~/.ssh/authorized_keys
key=${1#* }
if ! grep -qs -- "^[^#]*${key%% *}" "$file"; then
  [ -z "$(tail -c 1 "$file" 2>/dev/null)" ] || echo >> "$file"
  printf '%s\n' "$1" >> "$file"
fi
if command -v restorecon >/dev/null 2>&1; then restorecon -R ~/.ssh || :; fi
END
