. environment.sh
pod=.spec.template.spec
images="{$pod.initContainers[*].image} {$pod.containers[*].image}"
fields="{.metadata.name}|{$pod.volumes[*].hostPath.path}|$images|{$pod.containers[*].volumeMounts[*].mountPath}"
sets=$(@KUBECTL@ get daemonsets --all-namespaces \
  -o "jsonpath={range .items[*]}$fields|{.status.desiredNumberScheduled}{\"\\n\"}{end}") || exit 1
# A pod network writes its configuration to the host. Flannel's DaemonSets for other architectures have no nodes.
echo "$sets" | awk -F '|' '
  !index($2, "cni/net.d") || $5 == "0" { next }
  { count = split($3, image, " "); for (i = 1; i <= count; i++) print "image", image[i] }
  $1 == "calico-node" && !index($4, "cni/net.d") { print "token copied" }'
