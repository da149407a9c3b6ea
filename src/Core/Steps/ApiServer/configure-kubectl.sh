. keep-function.sh
keep /root/.kube/config /etc/bash_completion.d/kubectl
umask 077
mkdir -p /root/.kube
cp /etc/kubernetes/admin.conf /root/.kube/config.new
mv -f /root/.kube/config.new /root/.kube/config
umask 022
mkdir -p /etc/bash_completion.d
# If the owner has a link there, its target must not change.
rm -f /etc/bash_completion.d/kubectl
kubectl completion bash > /etc/bash_completion.d/kubectl
