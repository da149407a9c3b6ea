. refuse-running-function.sh
control_plane='etcd kube-apiserver kubelite k3s-server'
refuse_running @CONTROL_PLANE_RUNS@ "$control_plane"
# Between two restarts they have no process, but kubelet starts them again.
for pod in etcd kube-apiserver; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ] && systemctl is-active -q kubelet; then echo "$pod" >&2; exit @CONTROL_PLANE_RUNS@; fi
done
systemctl stop kubelet 2>/dev/null || :
refuse_running @CONTROL_PLANE_RUNS@ "$control_plane"
refuse_running @NODE_RUNS@ 'kubelet k3s-agent'
@REMOVE@
