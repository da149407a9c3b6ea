# The next cluster would start them.
each_in /etc/kubernetes/manifests if_new put_aside
