cmp -s /etc/kubernetes/admin.conf /root/.kube/config || { echo "root's kubeconfig is not the admin kubeconfig"; exit 0; }
[ -s /etc/bash_completion.d/kubectl ] || { echo "completion is missing"; exit 0; }
echo right
