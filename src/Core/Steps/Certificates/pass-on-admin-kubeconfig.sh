. container-functions.sh
. stop-container-function.sh
. root-kubeconfig-function.sh
set_admin_login /etc/kubernetes/admin.conf
# kube-vip mounts that file, and reads it once.
if grep -qs 'admin\.conf' /etc/kubernetes/manifests/kube-vip.yaml; then
  running kube-vip | while read -r container; do stop_container 5 "$container"; done
fi
