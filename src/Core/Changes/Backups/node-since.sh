. environment.sh
echo "owner $(cut -d ' ' -f 1,2 /var/lib/clusterpanel/lease 2> /dev/null)"
[ -e /etc/kubernetes/kubelet.conf ] || exit 0
echo "kubelet $(kubelet --version 2> /dev/null | cut -d ' ' -f 2)"
sed -n 's/^[ -]*image: .*:\(v[0-9][^@" ]*\).*/api-server \1/p' /etc/kubernetes/manifests/kube-apiserver.yaml 2> /dev/null
joined=$(
@JOINED_AT@
)
echo "joined $joined"
# As an age too, because the host's clock can differ from the panel's.
age=$(($(date +%s) - joined))
echo "age $((age < 0 ? 0 : age))"
