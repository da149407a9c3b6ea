## Tells the panel's files from those that somebody has changed since. The record has the checksum of each version that the panel wrote.
sums=/var/lib/clusterpanel/before/sums
## Files that a command is writing, or was when it was killed.
writing=/var/lib/clusterpanel/writing
is_as_left() {
  if [ ! -e "$1" ] || grep -qsxF -- "$1" $writing; then return 0; fi
  known_sums=$(sums_of "$1")
  if [ "$known_sums" ]; then echo "$known_sums" | grep -qxF "$(cksum "$1")"; return; fi
  # Earlier versions of the panel have kept no checksums. They wrote their files before the join, and programs also with each package.
  case $1 in
    *bin/*) [ -z "$(find /var/lib/clusterpanel/package -maxdepth 2 -newermc "$1" 2> /dev/null)" ] || return 0 ;;
    # These came later, and again with each change.
    */bash_completion.d/kubectl | /etc/*clusterpanel*) return 0 ;;
  esac
  for join_mark in joined initialised; do
    [ -z "$(find -H "$1" -prune -cnewer ${sums%/*}/done -cnewer /var/lib/clusterpanel/kubeadm/$join_mark 2> /dev/null)" ] || return 1
  done
}
sums_of() {
  { cat $sums || :; sed -n 's/^# wrote //p' /var/lib/clusterpanel/fixes/* || :; } 2> /dev/null |
    FILE=$1 awk '$0 == $1 " " $2 " " ENVIRON["FILE"]'
}
## "will_write FILE…" before files are replaced, "will_edit FILE…" before they are changed in part, and "note_sums" after both.
will_write() { [ ! -d ${sums%/*} ] || printf '%s\n' "$@" >> $writing; }
will_edit() {
  [ -d ${sums%/*} ] || return 0
  for tracked; do if is_as_left "$tracked"; then will_write "$tracked"; else echo "0 0 $tracked" >> $sums; fi; done
}
note_sums() {
  [ -e $writing ] || return 0
  noted=$(sort -u $writing | tr '\n' '\0' | xargs -0 cksum 2> /dev/null) || :
  echo "$noted" >> $sums && rm $writing
}
