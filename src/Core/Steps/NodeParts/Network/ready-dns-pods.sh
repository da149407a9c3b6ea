fields='{.status.podIP} {.status.conditions[?(@.type=="Ready")].status} {.metadata.deletionTimestamp}'
@KUBECTL@ -n kube-system get pods -l k8s-app=kube-dns -o "jsonpath={range .items[*]}$fields{\"\\n\"}{end}" |
  awk 'NF == 2 && $2 == "True" { print $1 }' | head -n 5 | xargs
