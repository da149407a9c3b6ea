## Copies of kubelet's files from before a change. A change that runs again keeps those of its first run.
. replace-file-function.sh
kubelet_copies=/var/lib/clusterpanel/kubelet/before-@CHANGE@
kubelet_config=/var/lib/kubelet/config.yaml
kubelet_flags=/var/lib/kubelet/kubeadm-flags.env
# The first step deletes all, because a part of the copies would bring back a part of the files.
forget_kubelet() {
  [ ! -d "$kubelet_copies" ] || mv "$kubelet_copies" "$kubelet_copies.$$"
  rm -rf "${kubelet_copies%/*}"
}
# shellcheck disable=SC2120
keep_kubelet() {
  [ -d "$kubelet_copies" ] || forget_kubelet
  mkdir -p "$kubelet_copies"
  for file in "$kubelet_config" "$kubelet_flags" "$@"; do
    if [ ! -e "$file" ] || [ -e "$kubelet_copies$file" ]; then continue; fi
    mkdir -p "$kubelet_copies${file%/*}"
    # Programs are replaced by renaming, so a link keeps them without further space.
    case $file in /usr/bin/*) ! ln "$(readlink -f "$file")" "$kubelet_copies$file" 2> /dev/null || continue ;; esac
    replace_file "$file" "$kubelet_copies$file"
  done
}
restore_kubelet() {
  [ ! -d "$kubelet_copies" ] || (cd "$kubelet_copies" && find . -type f ! -name '*.partial') | cut -c 2- | while read -r file; do
    cmp -s "$kubelet_copies$file" "$file" || replace_file "$kubelet_copies$file" "$file" || exit
  done
}
