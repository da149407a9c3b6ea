## "staged_files COMMAND" runs the command with each file or folder that the node no longer needs.
## In an incomplete upgrade, the package's programs are not the installed ones, and own-kubeadm.sh needs them.
staged_files() {
  [ ! -e @FOLDER@/kube/bin/kubelet ] || cmp -s @FOLDER@/kube/bin/kubelet /usr/bin/kubelet || return 0
  for f in @FOLDER@/kube/* @FOLDER@/*.tar.*; do
    case ${f##*/} in conf | addons) ;; *) [ ! -e "$f" ] || "$1" "$f" ;; esac
  done
}
