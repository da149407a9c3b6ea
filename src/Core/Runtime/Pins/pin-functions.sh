## kubelet does not collect pinned images. The second label tells the panel's pins from those of the host's owner and of containerd.
pinned() { ctr -n k8s.io images ls -q 'labels."io.cri-containerd.pinned"==pinned'; }
our_pins() { ctr -n k8s.io images ls -q 'labels."clusterpanel.pinned"==pinned'; }
set_pins() {
  while read -r name; do
    ctr -n k8s.io images label "$name" "io.cri-containerd.pinned=$1" "clusterpanel.pinned=$1" >/dev/null || return
  done
  ## A pin does not survive "crictl rmi --prune", so health compares the images with this list.
  [ ! -d /var/lib/clusterpanel ] || our_pins > /var/lib/clusterpanel/pinned
}
