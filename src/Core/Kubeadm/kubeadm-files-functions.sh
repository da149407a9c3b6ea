## "kubeadm_manifests" and "kubeadm_certificates" print those of kubeadm's files that exist. All other files in the same folders are the
## owner's.
existing() { for path; do if [ -e "$path" ] || [ -L "$path" ]; then echo "$path"; fi; done; }
kubeadm_manifests() {
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do existing "/etc/kubernetes/manifests/$name.yaml"; done
}
kubeadm_certificates() {
  for name in ca apiserver apiserver-kubelet-client apiserver-etcd-client front-proxy-ca front-proxy-client \
    etcd/ca etcd/server etcd/peer etcd/healthcheck-client; do
    existing "/etc/kubernetes/pki/$name.crt" "/etc/kubernetes/pki/$name.key"
  done
  existing /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub
}
