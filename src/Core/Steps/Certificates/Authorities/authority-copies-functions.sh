## The files of a node that have a CA: in PEM, and as a field of a kubeconfig.
regular() { for f in "$@"; do [ ! -f "$f" ] || readlink -f "$f"; done; }
ca_files() { regular /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/etcd/ca.crt; }
kubeconfigs() { regular /etc/kubernetes/*.conf /root/.kube/config; }
encoded() { base64 < "$1" | tr -d '\n'; }
