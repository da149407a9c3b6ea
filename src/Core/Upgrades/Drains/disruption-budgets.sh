## Prints "selects NAMESPACE/NAME|HEALTHY|DESIRED|EXPECTED|SELECTOR" for each PodDisruptionBudget.
fields='{.metadata.namespace}/{.metadata.name}|{.status.currentHealthy}|{.status.desiredHealthy}|{.status.expectedPods}|{.spec.selector}'
@KUBECTL@ get poddisruptionbudgets --all-namespaces \
  -o "jsonpath={range .items[*]}selects $fields{\"\\n\"}{end}"
