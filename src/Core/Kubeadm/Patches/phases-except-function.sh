## "phases_except KUBEADM PHASE" prints all other phases of kubeadm init, for --skip-phases.
phases_except() {
  # The help of older versions hides wait-control-plane.
  others=$("$1" init --help | sed -n '/^preflight/,/^Usage/s/^\([a-z][a-z-]*\) .*/\1/p' | grep -vx "$2" | tr '\n' ,)
  echo "${others:?}wait-control-plane"
}
