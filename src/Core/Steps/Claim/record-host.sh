. keep-function.sh
. node-files-function.sh
. state-function.sh
b=/var/lib/clusterpanel/before
if [ ! -e "$b/done" ]; then
. begin-record.sh
  for u in @UNITS@; do
    if systemctl is-enabled -q "$u" 2>/dev/null; then echo "$u"; fi
  done > "$b/units"
  trees="@TREES@"
  # An existing container runtime is not changed, and can have a million files.
  @RUNTIME_TREES@
  for t in @LINKED_TREES@; do
    if [ -L "$t" ]; then trees="$trees $t"; fi
  done
  for t in $trees; do
    if [ -e "$t" ]; then
      # If a file disappears during the listing, the others are still recorded.
      find -H "$t" || :
      stat -L -c '%a %U:%G %n' "$t" >> "$b/modes" || :
    fi
  done | sort > "$b/trees"
  # A join overwrites these, and cleaning deletes them.
  for f in $(node_files); do keep "$f"; done
  for d in @EMPTY_FOLDERS@; do
    if [ ! -d "$d" ]; then echo "$d"; fi
  done > "$b/made"
  state 2>/dev/null | sort > "$b/state" || :
  : > "$b/done"
fi
