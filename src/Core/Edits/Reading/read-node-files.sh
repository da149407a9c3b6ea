. section-function.sh
[ -e /etc/kubernetes/kubelet.conf ] && [ -e /var/lib/kubelet/config.yaml ] || exit 0
section kubeletconfiguration < /var/lib/kubelet/config.yaml
# In an incomplete upgrade, some files are from the kubeadm of the new package.
installed=/usr/bin
## Only before a take-over.
[ -e /usr/bin/kubeadm ] || installed=/usr/local/bin
for programs in $installed /var/lib/clusterpanel/package/*/kube/bin; do
  ## A custom build of kubeadm can report any version.
  if version=$("$programs/kubelet" --version 2> /dev/null); then printf %s "${version##* } $programs/kubeadm" | section kubeadm; fi
done
[ ! -e /var/lib/clusterpanel/kubeadm/upgraded ] || echo | section upgraded
if [ -d /var/lib/clusterpanel/settings/previous ] || [ -e /var/lib/clusterpanel/kubeadm/upgrading ]; then
  timeout 10 @KUBECTL@ get --raw /readyz > /dev/null 2>&1 < /dev/null || echo | section interrupted
fi
# What neither the panel nor a package has written into the unit: flags, and the names of other settings, whose values can be passwords.
unit_lines() {
  grep -hsv '^[[:space:]]*[#;]' /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf |
    awk '{ sub(/[ \t\r]+$/, ""); line = line $0 } sub(/\\$/, " ", line) { next } { print line; line = "" } END { print line }' |
    sed 's/^[[:space:]]*\([A-Za-z]*\)[[:space:]]*=[[:space:]]*/\1=/'
}
{
  unit_lines | grep -E '^(Environment|ExecStart)=' | grep -oE -e '--[a-z][^ "]*' |
    grep -vE '^--((bootstrap-)?kubeconfig|config|cgroup-driver)='
  unit_lines | sed -n 's/^Environment=//p' | grep -oE "(\"[^\"]*\"|'[^']*'|[^ \"'])+" | tr -d "\"'" |
    grep -vxE 'KUBELET_[A-Z_]*ARGS=.*|(https?_proxy|HTTPS?_PROXY)=|AWS_EC2_METADATA_DISABLED=true' |
    sed -n 's/^\([A-Za-z0-9_]*\)=.*/Environment.\1/p' | sort -u
  unit_lines | grep -vxE -e '(Description|Documentation|Environment|ExecStart)=.*|Restart=always|RestartSec=(3|10)|StartLimitInterval=0' \
    -e '(Wants|After)=( ?(network-online.target|containerd.service|docker.service))*|WantedBy=multi-user.target' \
    -e 'EnvironmentFile=-.*/(kubelet/kubeadm-flags.env|default/kubelet|sysconfig/kubelet)' \
    -e 'ExecStartPre=.*/(clusterpanel/node-network|kubelet-pre-start.sh)' | sed -n 's/^\([A-Za-z]*\)=.*/\1/p' | sort -u
} | section unit
# kubelet reads all files whose names start with no dot.
for file in /etc/kubernetes/manifests/*; do
  [ -f "$file" ] || continue
  name=${file##*/}
  case $name in
    etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) section "${name%.yaml}" < "$file" ;;
    # The pod of a test that runs now.
    clusterpanel-trial.yaml) ;;
    *)
      kind=stray
      ! grep -Eq '^(  name| {4}"name"): *"?(etcd|kube-(apiserver|controller-manager|scheduler))"?,?[[:space:]]*$' "$file" || kind=copy
      printf %s "$name" | section "$kind" ;;
  esac
done
while read -r file; do [ ! -f "$file" ] || sha256sum "$file" | section file; done
