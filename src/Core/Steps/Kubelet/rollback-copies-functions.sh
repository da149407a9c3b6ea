## Copies of a node's files from before a change, in the folder $rollback_copies. "keep_copies FILE…" copies the arguments and kubelet's
## two, $kubelet_config and $kubelet_flags. "restore_copies" puts all of them back, and "forget_copies" finishes the change. A change that
## runs again keeps the copies of its first run.
## Sets: $kubelet_config $kubelet_flags $rollback_copies
. replace-file-function.sh
rollback_copies=/var/lib/clusterpanel/kubelet/before-@CHANGE@
kubelet_config=/var/lib/kubelet/config.yaml
kubelet_flags=/var/lib/kubelet/kubeadm-flags.env
# The first step deletes all, because a part of the copies would bring back a part of the files.
forget_copies() {
  [ ! -d "$rollback_copies" ] || mv "$rollback_copies" "$rollback_copies.$$"
  rm -rf "${rollback_copies%/*}"
}
# shellcheck disable=SC2120
keep_copies() {
  [ -d "$rollback_copies" ] || forget_copies
  mkdir -p "$rollback_copies"
  for file in "$kubelet_config" "$kubelet_flags" "$@"; do
    if [ ! -e "$file" ] || [ -e "$rollback_copies$file" ]; then continue; fi
    mkdir -p "$rollback_copies${file%/*}"
    # Programs are replaced by renaming, so a link keeps them without further space.
    case $file in /usr/bin/*) ! ln "$(readlink -f "$file")" "$rollback_copies$file" 2> /dev/null || continue ;; esac
    replace_file "$file" "$rollback_copies$file"
  done
}
restore_copies() {
  [ ! -d "$rollback_copies" ] || (cd "$rollback_copies" && find . -type f ! -name '*.partial') | cut -c 2- | while read -r file; do
    cmp -s "$rollback_copies$file" "$file" || replace_file "$rollback_copies$file" "$file" || exit
  done
}
