df -Pk / /etc /etc/kubernetes /tmp /var /var/lib/clusterpanel /var/lib/containerd /var/lib/docker /var/lib/etcd /var/lib/kubelet \
  2>/dev/null | awk 'NR > 1 && $4 < 1024 { print $6 }' | sort -u
