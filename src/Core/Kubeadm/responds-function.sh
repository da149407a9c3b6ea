## "responds COMPONENT" succeeds if that static pod of this master is healthy. Needs etcd-function.sh and etcd-works-function.sh.
responds() {
  case $1 in
    etcd) works; return ;;
    kube-apiserver) port=@PORT@ ;;
    kube-controller-manager) port=10257 ;;
    *) port=10259 ;;
  esac
  # Settings can bind it to the node's address, and forbid anonymous requests.
  for bound in 127.0.0.1 @ADDRESS@; do
    case $(curl -sk -o /dev/null -w '%{http_code}' --noproxy '*' --connect-timeout 2 --max-time 5 "https://$bound:$port/healthz") in
      200 | 401 | 403) return 0 ;;
    esac
  done
  return 1
}
