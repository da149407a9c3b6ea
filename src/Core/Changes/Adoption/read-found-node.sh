## Describes a node that another tool has made. The script writes nothing, and prints only named values, because these files can hold
## secrets.
. environment.sh
cd /etc/kubernetes 2> /dev/null && [ -e kubelet.conf ] || exit 0
say() { [ -z "$2" ] || printf '%s %s\n' "$1" "$2"; }
value() { sed -n "s/^ *$1: *[\"']\{0,1\}\([^\"' ]*\).*/\1/p" "$2" 2> /dev/null | head -n 1; }
flag() { sed -n "s/^ *- [\"']\{0,1\}--$1=\([^\"']*\).*/\1/p" "manifests/$2.yaml" 2> /dev/null | tail -n 1; }
tag() { sed -n "s/^[ -]*image: .*:\(v\{0,1\}[0-9]*\.[0-9][^@\"' ]*\).*/\1/p" "manifests/$1.yaml" 2> /dev/null | head -n 1; }
kubelet_words=$(
  { systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet kubelet.env; } 2> /dev/null |
    grep -v '^ *#' | tr -s "\"' " '\n' | sed 's/^KUBELET_[A-Z_]*=//'
)
kubelet_flag() { printf '%s\n' "$kubelet_words" | sed -n "s/^--$1=//p" | tail -n 1; }

say authority "$(sed -n '/BEGIN CERT/,/END CERT/p; /END CERT/q' pki/ca.crt | grep -v '^-' | tr -d '\r\n')"
say kubelet "$(kubelet --version 2> /dev/null | cut -d ' ' -f 2)"
for bin in /usr/bin/ /usr/local/bin/; do [ ! -e ${bin}kubeadm ] || [ ! -e ${bin}kubelet ] || say programs $bin; done
if [ "$(kubelet_flag fail-swap-on)$(value failSwapOn /var/lib/kubelet/config.yaml)" = false ]; then say swap allowed; fi
say kubelet-state "$(systemctl is-active kubelet)"
for name in config root-dir node-ip network-plugin container-runtime-endpoint; do say "kubelet-$name" "$(kubelet_flag $name)"; done
for file in config instance-config; do
  say kubelet-container-runtime-endpoint "$(value containerRuntimeEndpoint /var/lib/kubelet/$file.yaml)"
done
say cgroup-driver "$(kubelet_flag cgroup-driver)"
say cgroup-driver "$(value cgroupDriver /var/lib/kubelet/config.yaml)"
say domain "$(value clusterDomain /var/lib/kubelet/config.yaml)"
server=$(value server kubelet.conf | sed 's|.*//||; s/:.*//')
for address in $(timeout 3 getent ahostsv4 "$server" | cut -d ' ' -f 1 | sort -u); do say resolves "$server $address"; done
[ ! -L pki ] || say linked /etc/kubernetes/pki
. panel-data-function.sh
! has_panel_data || say panel-data there
[ ! -s /var/lib/clusterpanel/lease ] || say maker ClusterPanel
[ ! -e manifests/kube-sealyun-lvscare.yaml ] || say maker 'Sealos 3'
if [ -e manifests/kube-sealos-lvscare.yaml ] || [ -d /var/lib/sealos ]; then say maker 'Sealos 4/5'; fi
if [ -e /usr/bin/sealos ] && [ -e /root/kubeadm-config.yaml ]; then say maker 'Sealos 3'; fi
! grep -qs 'kubekey hosts BEGIN' /etc/hosts || say maker KubeKey
[ ! -e kubelet.env ] || say maker Kubespray
for program in lvscare kube-vip haproxy keepalived nginx-proxy; do
  for file in manifests/*"$program"*; do [ ! -e "$file" ] || say balancer $program; done
done
for unit in haproxy keepalived; do ! systemctl is-active -q $unit || say balancer $unit; done
say virtual-ip "$(grep -hs -A 1 '[-]-vs' manifests/*lvscare* | grep -oE '[0-9]+(\.[0-9]+){3}' | head -n 1)"
for file in /etc/cni/net.d/*.conf*; do [ ! -e "$file" ] || say network "${file##*/}"; done
for pod in kube-proxy coredns; do
  for folder in /var/log/pods/kube-system_"$pod"-*; do [ ! -e "$folder" ] || say pod $pod; done
done
! systemctl is-enabled -q k8s-certs-renew.timer 2> /dev/null || say timer k8s-certs-renew.timer
if dpkg -S /usr/bin/kubelet > /dev/null 2>&1; then
  if dpkg --get-selections kubelet | grep -qw hold; then say package held; else say package free; fi
elif rpm -qf /usr/bin/kubelet > /dev/null 2>&1; then
  if grep -rqsE '^exclude *=.*kube|kubelet-' /etc/yum.repos.d /etc/yum.conf /etc/dnf; then say package held; else say package free; fi
fi

[ -e manifests/kube-apiserver.yaml ] || exit 0
address=$(flag advertise-address kube-apiserver) port=$(flag secure-port kube-apiserver)
say master "${address:-unknown}"
say port "$port"
say version "$(tag kube-apiserver)"
say endpoint "$(value server admin.conf)"
say services "$(flag service-cluster-ip-range kube-apiserver)"
say pods "$(flag cluster-cidr kube-controller-manager)"
say client-ca "$(flag client-ca-file kube-apiserver)"
[ ! -e manifests/etcd.yaml ] || say etcd-data "$(flag data-dir etcd)"
[ ! -e manifests/etcd.yaml ] || grep -qE "^ *path: [\"']?/var/lib/etcd/?[\"']?\$" manifests/etcd.yaml || say etcd-volume other
say etcd "$(tag etcd)"
for file in admin.conf pki/ca.key pki/sa.key pki/front-proxy-ca.key pki/etcd/ca.key; do
  [ -s $file ] || say lacks /etc/kubernetes/$file
done
for program in curl kubectl tar; do command -v $program > /dev/null || say lacks $program; done
for program in kube-apiserver kube-controller-manager kube-scheduler; do
  sed -n "s/^ *- [\"']\{0,1\}--\([a-z0-9-]*\).*/flag \1/p" manifests/$program.yaml 2> /dev/null
  flag feature-gates $program | tr , '\n' | sed -n 's/^\([A-Za-z0-9]*\)=.*/gate \1/p'
done

# kubectl writes no cache if its home neither exists nor can be made.
ask() {
  HOME=/proc/none timeout 12 kubectl --kubeconfig admin.conf --server "https://$address:$port" --request-timeout=8s "$@" 2> /dev/null
}
if nodes=$(ask get nodes -o 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}'); then
  say api responds
  case $(ask -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' | tr -d "\"' ") in
    *podSubnet:[0-9a-f]*) ;;
    *networking:*) say kubeadm-pods none ;;
  esac
  for node in $nodes; do say peer "$node"; done
  for node in $(ask -n kube-system get pods -l component=kube-apiserver -o 'jsonpath={.items[*].status.hostIP}'); do
    say master-peer "$node"
  done
else
  # etcd's file has the address of every Node in plain text. Its free pages can still have those of nodes that have left.
  {
    timeout 20 tr -c 'A-Za-z0-9.' '\n' < /var/lib/etcd/member/snap/db | grep -x -A 2 InternalIP
    flag initial-cluster etcd | tr -c '0-9.' '\n'
    sed -n 's/^- *\([0-9.]*\).*/\1/p' /root/.sealos/config.yaml
  } 2> /dev/null | grep -xE '[0-9]+(\.[0-9]+){3}' | sort -u | sed 's/^/peer /'
fi
