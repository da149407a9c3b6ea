## What all scripts for cleaning begin with.
## $before is the folder with the record of the host from before the cluster.
## Sets: $before
. delete-functions.sh
. as-left-functions.sh
before=/var/lib/clusterpanel/before
# What the record says about the time before the cluster.
was() { grep -qsxF -- "$1" "$before/state"; }
existed() { grep -qsxF -- "$1" "$before/trees"; }
is_kept() { grep -qsxF -- "$1" "$before/kept"; }
listed() { cat "$before/$1" 2> /dev/null || :; }
# "if_new COMMAND PATH" runs the command with the path if all of it is new, or else with its new parts. It enters no mount and no link.
if_new() {
  inside=$(mounts_at "$2")
  if [ "$inside" ] && is_mount "$2"; then return; fi
  [ -L "$2" ] || [ -e "$2" ] || return 0
  if [ -z "$inside" ] && ! existed "$2"; then "$1" "$2"; elif [ ! -L "$2" ]; then each_in "$2" if_new "$1"; fi
}
# "each_new COMMAND PATH…" does the same, but skips a link with which the owner has moved a folder.
each_new() (
  action=$1
  shift
  for new; do
    # Unlike a test, a pattern does not look at the path itself.
    set -- "$new"*
    [ "$1" = "$new" ] || continue
    if is_mount "$new" || { [ -L "$new" ] && [ -d "$new" ]; }; then continue; fi
    if_new "$action" "$new"
  done
)
