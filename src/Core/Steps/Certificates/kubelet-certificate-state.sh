code=$(
  curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt \
    --connect-timeout 2 --max-time 5 https://@ADDRESS@:10250/healthz
)
case $? in
  0) echo right ;;
  60) echo "@FOREIGN@" ;;
  *) echo "kubelet does not respond at @ADDRESS@:10250 ($code)" ;;
esac
