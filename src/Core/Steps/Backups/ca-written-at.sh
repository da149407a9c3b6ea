## Prints when a node of an adopted cluster has joined, or 0. kubeadm writes this file then, and no renewal touches it.
stat -c %Y /etc/kubernetes/pki/ca.crt 2> /dev/null || echo 0
