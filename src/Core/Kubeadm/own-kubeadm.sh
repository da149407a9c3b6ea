## Sets $kubeadm and $version to those of this master's static pods. In an incomplete upgrade, they can be older than the cluster's
## configuration, or newer than the installed programs.
## Sets: $kubeadm $version
# shellcheck disable=SC2034
kubeadm=kubeadm version=@VERSION@
for program in /var/lib/clusterpanel/package/*/kube/bin/kubelet /usr/bin/kubelet; do
  if found=$("$program" --version 2> /dev/null) &&
    grep -qs "image: .*/kube-apiserver:${found##* }$" /etc/kubernetes/manifests/kube-apiserver.yaml; then
    kubeadm=${program%/*}/kubeadm version=${found##* }
  fi
done
