. environment.sh
if said=$(@KUBECTL@ -n kube-system exec etcd-@NODE@ -- etcdctl version 2>&1); then
  echo right
else
  case $said in
    ## The command ran, but this etcdctl does not know it.
    *"command terminated with exit code"*) echo right ;;
    # Whoever has switched them off does not want them.
    *"ebug endpoints are disabled"*) echo right ;;
    *) echo "${said:-kubectl printed nothing}" ;;
  esac
fi
