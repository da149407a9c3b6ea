[ -d @DIRECTORY@/clusterpanel/kubelet ] || echo "disk missing"
