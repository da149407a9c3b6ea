## "waits_for_node NAME" succeeds for a default add-on while every node repels ordinary pods. Without a pod network, all do.
waits_for_node() {
  case $1 in @DEFAULTS@) ;; *) return 1 ;; esac
  taints=$(timeout 8 @KUBECTL@ get nodes -o 'jsonpath={range .items[*]}node {.spec.taints[*].effect}{"\n"}{end}') || return 1
  ! echo "$taints" | grep -qvE ' (NoSchedule|NoExecute)'
}
