mkdir -p /var/lib/kubelet/pki
umask 077
cd /var/lib/kubelet/pki
tar -xpf - --no-same-owner
. link-kubelet-client.sh
# Until kubelet has moved it, its kubeconfig contains the first certificate, and kubelet exits if that has expired.
current=/var/lib/kubelet/pki/kubelet-client-current.pem
if [ -e "$current" ] && grep -qs client-certificate-data /etc/kubernetes/kubelet.conf; then
  sed -i -E "s#(client-(certificate|key))-data: .*#\\1: $current#" /etc/kubernetes/kubelet.conf
fi
systemctl restart kubelet
