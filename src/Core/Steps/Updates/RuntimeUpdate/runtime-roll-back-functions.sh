## "roll_back" undoes an unfinished update of the runtime. The file $updated exists once the new programs have started a pod.
## Sets: $updated
. start-kubelet-functions.sh
. restart-runtime-function.sh
updated=${rollback_copies%/*}/updated
major_of() { version_of "$1" | cut -d . -f 1; }
## "end_pods_for PROGRAM" before that containerd starts. No version is sure to manage the sandboxes and shims of another major version.
end_pods_for() {
  [ "$(major_of "$1")" != "$(major_of /usr/local/bin/containerd)" ] || return 0
  echo "stopping all pods, because the major version of containerd changes"
  systemctl stop kubelet
  # With time to end, etcd hands its leadership over.
  for container in $(timeout 20 crictl ps -q 2> /dev/null); do timeout 60 crictl stop --timeout 30 "$container" > /dev/null 2>&1 & done
  wait
. end-containerd-pods.sh
. kill-pods.sh
}
roll_back() {
  end_trial_pod
  [ -d "$rollback_copies" ] || return 0
  echo "the runtime rolls back to its previous programs"
  rm -f "$updated"
  [ ! -e "$rollback_copies/usr/local/bin/containerd" ] || end_pods_for "$rollback_copies/usr/local/bin/containerd"
  restore_copies && restart_runtime containerd && node_goes_back
}
