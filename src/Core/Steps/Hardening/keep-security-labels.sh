level=pod-security.kubernetes.io/enforce
privileged='@PRIVILEGED@'
unlabeled=$(@KUBECTL@ get namespaces -l "!$level" -o 'jsonpath={.items[*].metadata.name}')
for namespace in $unlabeled; do
  case " $privileged " in *" $namespace "*) @KUBECTL@ label namespace "$namespace" "$level=privileged" ;; esac
done
