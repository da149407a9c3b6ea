## Reads: $file $logins $state
refuse() { echo "the host has changed since the comparison: see $2" >&2; exit 1; }
@FUNCTIONS@
umask 077
mkdir -p /var/lib/clusterpanel/registries /var/lib/clusterpanel/settings
# shellcheck disable=SC2034 # for the functions
writes=yes
. as-left-functions.sh
trap note_sums EXIT
will_edit "$file"
## For remove-logins-function.sh.
printf '%s\n' "$logins" | while read -r _ auth; do [ -z "$auth" ] || printf %s "$auth" | sha256sum; done >> "$state/auths"
## For registries-as-left.sh.
: > "$state/writing"
configure
rm "$state/writing"
