. environment.sh
## The bytes before an organization in a certificate: an object identifier with three bytes, 2.5.4.10.
certificate=$(
  sed -n '/^-----BEGIN/,/^-----END/{/^-/!p;}' /etc/kubernetes/pki/apiserver-kubelet-client.crt 2>/dev/null |
    base64 -d 2>/dev/null | od -An -v -tx1 | tr -d ' \n'
)
## An administrator's own binding of the user has another name than kubeadm's.
[ "$certificate" ] && case $certificate in *060355040a*) false ;; esac &&
  bound=$(@KUBECTL@ --request-timeout=5s get clusterrolebindings -o 'jsonpath={.items[*].subjects[*].name}' 2>/dev/null) &&
  case " $bound " in *" kube-apiserver-kubelet-client "*) false ;; esac
