## Prints "workload IMAGE" for the images of these repositories that the cluster's workloads have.
@KUBECTL@ get daemonsets,deployments,statefulsets --all-namespaces -o 'jsonpath={.items[*].spec.template.spec.containers[*].image}' |
  tr ' ' '\n' | grep -F @REPOSITORIES@ | sort -u | sed 's/^/workload /'
