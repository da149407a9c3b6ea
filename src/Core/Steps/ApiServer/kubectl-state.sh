. root-kubeconfig-function.sh
. needs-kubeconfig-function.sh
if ! cmp -s /etc/kubernetes/admin.conf /root/.kube/config && { needs_kubeconfig || ! has_admin_login /etc/kubernetes/admin.conf; }; then
  echo "root's kubeconfig is not the admin kubeconfig"
elif [ ! -s /etc/bash_completion.d/kubectl ]; then
  echo "completion is missing"
else
  echo right
fi
