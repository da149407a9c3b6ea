#!/bin/bash
# Source: https://github.com/containerd/containerd/issues/3369 (also #2457, #7834, rancher/rke2#4961)
# Symptom: a clean-up or a crash takes the unpacked layers, but containerd still lists the images. Running containers go on, and no new one
#   starts.
# Right: Degraded, names the node and the runtime's damaged store. The offered button unpacks the images anew. No Repair claims success
#   before.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/image-layers-lost; mkdir -p "$S"
D=/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots
# On the same file system, so that the layers can come back, and running containers keep theirs.
aside=/var/lib/containerd/.lost-layers
c() { timeout 6 ctr -n k8s.io "$@"; }
plant() {
  [ -d $D ] || { echo "this host has no overlay snapshots" >&2; exit 3; }
  grep -o 'upperdir=[^,]*' /proc/mounts | awk -F / '{ print $(NF - 1) }' > "$S/writable"
  mkdir -p $aside
  for layer in "$D"/*; do grep -qxF "${layer##*/}" "$S/writable" || mv "$layer" $aside/; done
}
# To create a container, the runtime needs the image's layers. Nothing is started.
check() {
  images=$(c images ls -q) || return 2
  images=$(echo "$images" | grep -E '/(pause|kube-proxy|hostgw):[^@]*$')
  echo "$images" | grep -q /pause: || { echo "there is no sandbox image"; return 0; }
  n=0; : > "$S/broken"
  for image in $images; do
    n=$((n + 1))
    {
      if said=$(c containers create "$image" "bad-day-$$-$n" 2>&1); then timeout 2 ctr -n k8s.io containers rm "bad-day-$$-$n"
      else echo "$image: ${said:-no answer in time}" >> "$S/broken"; fi
    } &
  done
  wait
  grep -v 'no answer in time$' "$S/broken" && return 0
  [ ! -s "$S/broken" ] || { cat "$S/broken"; return 2; }
  echo "containers can be created from $n images"; return 1
}
undo() {
  [ -d $aside ] || return 0
  # A new store uses the same numbers for other layers.
  status=0; check > /dev/null || status=$?
  [ $status != 2 ] || { echo "the runtime does not answer; try again" >&2; exit 2; }
  if [ $status = 0 ]; then
    for layer in "$aside"/*; do [ ! -e "$layer" ] || [ -e "$D/${layer##*/}" ] || mv "$layer" $D/; done
  fi
  rm -rf $aside
}
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
