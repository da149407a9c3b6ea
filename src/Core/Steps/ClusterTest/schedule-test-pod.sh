## Lets a controller make a pod, and waits until it runs. The last line says how far it came.
. within-function.sh
. pod-sandbox-function.sh
k() { @KUBECTL@ -n kube-system "$@"; }
ends() { echo "$*" | cut -c 1-400 >&2; exit 10; }
image=$(pod_sandbox_image) || :
name=clusterpanel-test-$(cut -c 1-8 /proc/sys/kernel/random/uuid)
trap 'k delete job "$name" --ignore-not-found --wait=false > /dev/null 2>&1 || :' EXIT
# The Job ends by itself if this script is killed. Its pod has no priority, so it evicts no other.
said=$(k create -f - 2>&1 <<JOB
apiVersion: batch/v1
kind: Job
metadata: {name: $name}
spec:
  activeDeadlineSeconds: 180
  ttlSecondsAfterFinished: 0
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      - {key: node-role.kubernetes.io/master, operator: Exists}
      containers:
      - {name: pause, image: "${image:-pause}", imagePullPolicy: Never}
JOB
) || ends "refused $said"
pod() { k get pods -l "job-name=$name" -o "jsonpath={.items[*]$1}"; }
has() { [ "$(pod "$1")" ]; }
if ! within 30 has .metadata.name; then
  said=$(k get events --field-selector "involvedObject.name=$name,reason=FailedCreate" -o 'jsonpath={.items[*].message}')
  if [ "$said" ]; then ends "refused $said"; else ends uncreated; fi
fi
within 30 has '.status.conditions[*].type' || ends unscheduled
has .spec.nodeName || ends "unplaced $(pod '.status.conditions[0].message')"
# Another node can have another sandbox image. Its kubelet has taken the pod even so.
has_arrived() { pod .status | grep -qE 'running|ErrImageNeverPull'; }
within 45 has_arrived || ends "unstarted $(pod .spec.nodeName)"
echo "The pod runs on $(pod .spec.nodeName)."
