cp -p /var/lib/kubelet/config.yaml "@COPY@-$(date -u +%Y%m%d-%H%M%S).yaml" || :
