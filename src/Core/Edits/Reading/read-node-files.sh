. section-function.sh
[ -e /etc/kubernetes/kubelet.conf ] && [ -e /var/lib/kubelet/config.yaml ] || exit 0
section kubeletconfiguration < /var/lib/kubelet/config.yaml
# In an incomplete upgrade, some files are from the kubeadm of the new package.
for programs in /usr/bin /var/lib/clusterpanel/package/*/kube/bin; do
  ## A custom build of kubeadm can report any version.
  if version=$("$programs/kubelet" --version 2> /dev/null); then printf %s "${version##* } $programs/kubeadm" | section kubeadm; fi
done
[ ! -e /var/lib/clusterpanel/kubeadm/upgraded ] || echo | section upgraded
if [ -d /var/lib/clusterpanel/settings/previous ] || [ -e /var/lib/clusterpanel/kubeadm/upgrading ]; then
  timeout 10 @KUBECTL@ get --raw /readyz > /dev/null 2>&1 < /dev/null || echo | section interrupted
fi
# The flags in the unit that the panel has not written.
grep -hsE '^ *(Environment=|ExecStart=|--)' /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf |
  grep -oE -e '--[a-z][^ "]*' | grep -vE '^--((bootstrap-)?kubeconfig|config|cgroup-driver)=' | section unit
# kubelet reads all files whose names start with no dot.
for file in /etc/kubernetes/manifests/*; do
  [ -f "$file" ] || continue
  name=${file##*/}
  case $name in
    etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) section "${name%.yaml}" < "$file" ;;
    *)
      kind=stray
      ! grep -Eq '^(  name| {4}"name"): *"?(etcd|kube-(apiserver|controller-manager|scheduler))"?,?[[:space:]]*$' "$file" || kind=copy
      printf %s "$name" | section "$kind" ;;
  esac
done
while read -r file; do [ ! -f "$file" ] || sha256sum "$file" | section file; done
