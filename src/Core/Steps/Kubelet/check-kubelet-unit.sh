## Prints what differs from kubelet-unit-functions.sh and ends the script, or continues if all three files are right.
unit | cmp -s - /etc/systemd/system/kubelet.service || { echo "kubelet's unit is missing or differs"; exit 0; }
drop_in | cmp -s - /etc/systemd/system/kubelet.service.d/10-kubeadm.conf || { echo "kubeadm's drop-in is missing or differs"; exit 0; }
network | cmp -s - /usr/local/lib/clusterpanel/node-network || { echo "the script for the node's network is missing or differs"; exit 0; }
