# The next cluster would start them. kubelet ignores hidden files.
for manifest in /etc/kubernetes/manifests/*; do if_new put_aside "$manifest"; done
