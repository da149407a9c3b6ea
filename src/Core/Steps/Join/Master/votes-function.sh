## "votes" is true if a join has ended after etcd's member got its vote, and its remaining phases have not begun.
votes() { [ -e /var/lib/clusterpanel/kubeadm/voting ] && [ -e /etc/kubernetes/manifests/etcd.yaml ]; }
