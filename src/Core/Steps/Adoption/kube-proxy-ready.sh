@KUBECTL@ -n kube-system rollout status daemonset/kube-proxy --timeout=10s
