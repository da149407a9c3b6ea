. environment.sh
# A master whose API server is down must be able to go on, because the upgrade repairs it.
nodes=$(@KUBECTL@ get nodes -o 'jsonpath={.items[*].metadata.name}') || exit 0
masters=$(@KUBECTL@ -n kube-system get pods -l component=kube-apiserver -o 'jsonpath={.items[*].spec.nodeName}') || exit 0
for master in $masters; do
  case " $nodes " in
    *" $master "*) ;;
    *)
      finalizers=$(@KUBECTL@ -n kube-system get pod "kube-apiserver-$master" \
        -o 'jsonpath={.metadata.finalizers[*]}' 2>/dev/null)
      echo "kube-system still has the pod kube-apiserver-$master${finalizers:+ with the finalizers $finalizers}"
      exit 1 ;;
  esac
done
