. environment.sh
if said=$(@KUBECTL@ -n kube-system logs etcd-@NODE@ --tail=1 2>&1 >/dev/null); then
  echo right
else
  case $said in
    *user=kube-apiserver-kubelet-client*) echo forbidden ;;
    # Whoever has switched them off does not want them.
    *"ebug endpoints are disabled"*) echo right ;;
    # kubelet has responded, and Docker sends the logs elsewhere, for example to syslog.
    *"does not support reading"*) echo right ;;
    *) echo "${said:-kubectl printed nothing}" ;;
  esac
fi
