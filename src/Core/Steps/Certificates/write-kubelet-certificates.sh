mkdir -p /var/lib/kubelet/pki
umask 077
cd /var/lib/kubelet/pki
tar -xpf - --no-same-owner
. link-kubelet-client.sh
systemctl restart kubelet
