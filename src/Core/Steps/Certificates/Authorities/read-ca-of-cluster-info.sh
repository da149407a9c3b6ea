kubeconfig=$(@KUBECTL@ -n kube-public get configmap cluster-info --ignore-not-found -o 'jsonpath={.data.kubeconfig}') || exit 1
echo "$kubeconfig" | sed -n 's|^ *certificate-authority-data:[^A-Za-z0-9]*\([A-Za-z0-9+/=]*\).*|\1|p'
