## "start_trial_pod SECONDS HOST_NETWORK" starts a new pod on this node, and sets $trial_process, or fails with $reason. The pod is static,
## so it needs neither the panel nor an API server, and a cordon does not stop it. "end_trial_pod" must follow in both cases.
## $trial_process is the ID of the pod's process, $trial_file the pod's manifest, and $trial_start the time at which the attempt began.
## Sets: $reason $trial_file $trial_name $trial_process $trial_start
. within-function.sh
trial_file=/etc/kubernetes/manifests/clusterpanel-trial.yaml
end_trial_pod() { rm -f $trial_file; }
# The variable shows with every runtime that the pod's own program runs.
trial_pod_runs() {
  trial_process=$(timeout 10 grep -ls "TRIAL=$trial_name" /proc/[0-9]*/environ | sed -n '1s/[^0-9]//gp')
  [ "$trial_process" ]
}
start_trial_pod() {
  trial_name=clusterpanel-trial-$(cut -c 1-8 /proc/sys/kernel/random/uuid) trial_start=$(date +%s)
  # kubelet ignores hidden files, so it never reads a part.
  cat > ${trial_file%/*}/.clusterpanel.partial <<POD
apiVersion: v1
kind: Pod
metadata: {name: $trial_name, namespace: kube-system, labels: {clusterpanel.io/trial: pod}}
spec:
  hostNetwork: $2
  priorityClassName: system-node-critical
  terminationGracePeriodSeconds: 1
  containers:
    - {name: pause, image: "@PAUSE@", imagePullPolicy: Never, env: [{name: TRIAL, value: $trial_name}]}
POD
  mv -f ${trial_file%/*}/.clusterpanel.partial $trial_file
  within "$1" trial_pod_runs && return
  reason=$(journalctl -u kubelet --since "@$trial_start" --no-pager -q -o cat | sed -n "/$trial_name/s/^E[0-9]* [^]]*] //p" | tail -n 1)
  reason="a new pod does not start: ${reason:-kubelet names no cause}"
  return 1
}
