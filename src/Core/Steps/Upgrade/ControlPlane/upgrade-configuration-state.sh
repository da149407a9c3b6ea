. environment.sh
. upgrade-configuration-functions.sh
text=$(read_map kubeadm-config ClusterConfiguration) || exit 1
[ "$(printf '%s\n' "$text" | for_cluster)" = "$text" ] || { echo "kubeadm's configuration lacks a setting"; exit 0; }
if [ "$allows_cgroup_v1" ]; then
  text=$(read_map kubelet-config kubelet) || exit 1
  [ "$(printf '%s\n' "$text" | for_kubelet)" = "$text" ] || { echo "kubelet's configuration lacks a setting"; exit 0; }
fi
echo right
