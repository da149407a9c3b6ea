. refuse-running-function.sh
. delete-functions.sh
. detach-function.sh
control_plane='etcd kube-apiserver kubelite k3s-server'
refuse_running @CONTROL_PLANE_RUNS@ "$control_plane"
# Between two restarts they have no process, but kubelet starts them again.
for pod in etcd kube-apiserver; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ] && systemctl is-active -q kubelet; then echo "$pod" >&2; exit @CONTROL_PLANE_RUNS@; fi
done
systemctl stop kubelet 2>/dev/null || :
refuse_running @CONTROL_PLANE_RUNS@ "$control_plane"
refuse_running @NODE_RUNS@ 'kubelet k3s-agent'
systemctl disable -q kubelet 2>/dev/null || :
. end-containerd-pods.sh
. end-docker-pods.sh
. kill-pods.sh
# Volumes keep their data: nothing is deleted while anything is mounted in these folders.
## That is why kubeadm reset does not run. Some versions continue after an unmount has failed.
detach /var/lib/kubelet/pods/ /var/lib/kubelet/plugins/
for folder in /var/lib/kubelet /var/lib/etcd /etc/kubernetes; do refuse_mounts_at "$folder/"; done
for name in antrea calico canal cilium flannel kube-ovn kuberouter multus weave; do rm -f /etc/cni/net.d/*"$name"*conf*; done
for name in pods pki cpu_manager_state memory_manager_state kubeadm-flags.env instance-config.yaml config.yaml; do
  delete "/var/lib/kubelet/$name"
done
delete /var/lib/etcd/member /etc/kubernetes/manifests/* /etc/kubernetes/pki/*
for name in admin super-admin controller-manager scheduler bootstrap-kubelet kubelet; do rm -f "/etc/kubernetes/$name.conf"; done
