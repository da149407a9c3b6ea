## Writes the three files of kubelet-unit-functions.sh.
mkdir -p /etc/systemd/system/kubelet.service.d /etc/cni/net.d /etc/kubernetes/manifests
will_write /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
# If the owner has a link there, such as that of a masked unit, its target must not change.
rm -f /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
unit > /etc/systemd/system/kubelet.service
drop_in > /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
mkdir -p /usr/local/lib/clusterpanel
network > /usr/local/lib/clusterpanel/node-network.new
chmod 755 /usr/local/lib/clusterpanel/node-network.new
mv -f /usr/local/lib/clusterpanel/node-network.new /usr/local/lib/clusterpanel/node-network
