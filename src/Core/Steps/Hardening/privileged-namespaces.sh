. environment.sh
timeout 15 @KUBECTL@ get namespaces -l pod-security.kubernetes.io/enforce=privileged \
  -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}'
