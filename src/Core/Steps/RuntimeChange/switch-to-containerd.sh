. runtime-change-functions.sh
. sandbox-image-function.sh
. as-left-functions.sh
. within-function.sh
unit=/etc/systemd/system/kubelet.service drop_in=/etc/systemd/system/kubelet.service.d/10-kubeadm.conf
expected=${rollback_copies%/*}/containers
edit() {
  edited=$1
  shift
  sed -E "$@" "$edited" > "$edited.new"
  mv -f "$edited.new" "$edited"
}
end_docker_pods() {
  sandboxes=$(docker ps -aq --no-trunc --filter label=io.kubernetes.docker.type=podsandbox)
  docker ps -q --filter label=io.kubernetes.docker.type=container | xargs -r docker stop > /dev/null || :
  # Only kubelet would call the CNI plugins. The old rule of a hostPort would come first, and lead to an address without a pod.
  if [ "$sandboxes" ]; then
    for lease in /var/lib/cni/networks/*/*; do ! grep -qsF "$sandboxes" "$lease" || rm -f "$lease"; done
    rules=$(iptables-save -t nat 2> /dev/null | grep -F "$sandboxes" | sed -n 's/^-A/-D/p')
    [ -z "$rules" ] || printf '*nat\n%s\nCOMMIT\n' "$rules" | iptables-restore --noflush || :
  fi
. end-docker-pods.sh
  kill_pods
  # containerd cannot open a log that is a link into the folder of a removed container.
  for log in /var/log/pods/*/*/*.log; do [ -e "$log" ] || rm -f "$log"; done
}
use_containerd() {
  flags="--container-runtime=remote --container-runtime-endpoint=unix:///run/containerd/containerd.sock"
  flags="$flags --pod-infra-container-image=$(sandbox)"
  driver=$(sed -n 's/^cgroupDriver: *//p' "$kubelet_config")
  [ "${driver:-cgroupfs}" = @CGROUP_DRIVER@ ] || flags="$flags --cgroup-driver=@CGROUP_DRIVER@"
  will_edit "$unit" "$drop_in"
  edit "$unit" '/^(Wants|After)=/s/docker[.]service/containerd.service/'
  edit "$drop_in" '/^ExecStart=/s/ --cgroup-driver=[a-z]*$//'
  note_sums
  edit "$kubelet_flags" -e 's/--(network-plugin|container-runtime(-endpoint)?|cgroup-driver|pod-infra-container-image)=[^ "]* ?//g' \
    -e "s#^KUBELET_KUBEADM_ARGS=\"?#&$flags #" -e 's/ +"$/"/'
}
# A node is Ready even if its runtime can start no pod.
has_all_containers() {
  while read -r uid pod name; do
    [ -d "/var/lib/kubelet/pods/$uid" ] || continue
    crictl ps -a -q --label "io.kubernetes.pod.uid=$uid" --label "io.kubernetes.container.name=$name" | grep -q . && continue
    reason="[ERROR kubelet]: containerd has not started $name of pod $pod: $(kubelet_log "$started" | grep -F "$pod" | tail -n 1)"
    return 1
  done < "$expected"
}
[ -d "$rollback_copies" ] || with_docker || exit 0
keep_copies "$unit" "$drop_in"
if [ ! -e "$expected" ]; then
  docker ps --filter label=io.kubernetes.docker.type=container \
    --format '{{.Label "io.kubernetes.pod.uid"}} {{.Label "io.kubernetes.pod.name"}} {{.Label "io.kubernetes.container.name"}}' \
    > "$expected.new"
  mv -f "$expected.new" "$expected"
fi
if with_docker; then
  systemctl stop kubelet
  end_docker_pods
  use_containerd
fi
systemctl daemon-reload
if ! start_kubelet || ! within 180 has_all_containers; then
  failure=$reason
  roll_back || :
  echo "$failure" >&2
  exit 1
fi
