. keep-function.sh
. root-kubeconfig-function.sh
. needs-kubeconfig-function.sh
if needs_kubeconfig; then
  keep /root/.kube/config
  (umask 077 && mkdir -p /root/.kube && cp /etc/kubernetes/admin.conf /root/.kube/config.new)
  mv -f /root/.kube/config.new /root/.kube/config
fi
set_admin_login /etc/kubernetes/admin.conf
keep /etc/bash_completion.d/kubectl
mkdir -p /etc/bash_completion.d
# If the owner has a link there, its target must not change.
rm -f /etc/bash_completion.d/kubectl
kubectl completion bash > /etc/bash_completion.d/kubectl
