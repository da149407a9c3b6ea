## Prints "KIND/NAMESPACE/NAME OWNER IMAGE..." for each workload, and for each pod that none of them has made.
template='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[*].kind}'
for pod in .spec .spec.template.spec .spec.jobTemplate.spec.template.spec; do
  template="$template {$pod.initContainers[*].image} {$pod.containers[*].image}"
done
all=$(@KUBECTL@ get deployments,statefulsets,daemonsets,cronjobs,pods --all-namespaces -o "jsonpath=$template"'{"\n"}{end}') || exit
echo "$all" | grep -vE '^Pod/[^ ]* (ReplicaSet|StatefulSet|DaemonSet|Job) ' || :
