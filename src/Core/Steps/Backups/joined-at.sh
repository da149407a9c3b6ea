## Prints when this host has become a node, or 0.
{ echo 0; stat -c %Y /var/lib/clusterpanel/kubeadm/joined /var/lib/clusterpanel/kubeadm/initialised 2> /dev/null; } | sort -n | tail -n 1
