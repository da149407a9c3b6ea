## Sets aside the manifests of static pods that the host did not have before the cluster.
# The next cluster would start them. kubelet ignores hidden files.
for manifest in /etc/kubernetes/manifests/*; do if_new put_aside "$manifest"; done
