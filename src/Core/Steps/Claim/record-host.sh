. keep-function.sh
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
  # Saves small files from the directories that kubeadm reset empties, such as kubelet's credentials for a registry. The panel's database
  # stores the record, so its size is limited, and the smallest files come first.
  for t in /etc/kubernetes /var/lib/kubelet /var/lib/cni; do
    if [ -d "$t" ]; then find -H "$t" -xdev -name "$(printf '*\n*')" -prune -o \( -type f -size -1025k -o -type l \) -printf '%s %p\n'; fi
  done | sort -n | awk '{ sum += $1; sub(/^[^ ]* /, "") } sum <= 2097152' > "$b/small"
  while IFS= read -r f; do keep "$f"; done < "$b/small"
  rm -f "$b/small"
  for d in @EMPTY_FOLDERS@; do
    if [ ! -d "$d" ]; then echo "$d"; fi
  done > "$b/made"
  state 2>/dev/null | sort > "$b/state" || :
  : > "$b/done"
fi
