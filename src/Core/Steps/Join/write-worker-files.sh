mkdir -p /etc/kubernetes /var/lib/kubelet/pki
umask 077
cd /var/lib/kubelet/pki
tar -xpf - --no-same-owner
. link-kubelet-client.sh
[ ! -e kubelet.conf ] || { cat kubelet.conf > /etc/kubernetes/kubelet.conf; rm kubelet.conf; }
