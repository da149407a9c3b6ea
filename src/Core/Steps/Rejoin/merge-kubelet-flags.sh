#!/bin/sh
# While this host joins again, adds kubelet's previous flags to those of kubeadm. Part of ClusterPanel; do not edit.
set -eu
. environment.sh
[ ! -e /var/lib/clusterpanel/kubeadm/joined ] || exit 0
file=/var/lib/kubelet/kubeadm-flags.env
cp -p $file $file.clusterpanel
awk '
  part == 1 { flags[++count] = $0; next }
  sub(/^KUBELET_KUBEADM_ARGS="?/, "") {
    sub(/"$/, "")
    present = " " $0 " "
    for (i = 1; i <= count; i++) {
      name = flags[i]
      sub(/=.*/, "", name)
      if (!index(present, " " name "=") && !index(present, " " name " ")) $0 = $0 " " flags[i]
    }
    $0 = "KUBELET_KUBEADM_ARGS=\"" $0 "\""
  }
  { print }' part=1 /var/lib/clusterpanel/kubelet-flags part=2 $file > $file.clusterpanel
mv -f $file.clusterpanel $file
