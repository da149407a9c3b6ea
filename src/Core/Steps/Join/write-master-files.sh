. kubeadm-files-functions.sh
umask 077
# An interrupted kubeadm may have left incomplete certificates.
kubeadm_certificates | xargs rm -f
mkdir -p /etc/kubernetes/pki/etcd
tar -C /etc/kubernetes -xpf - --no-same-owner
# kubelet starts with these certificates. It need not restart for them later, nor wait until the controller manager signs one.
mkdir -p /var/lib/kubelet/pki
cd /var/lib/kubelet/pki
for f in kubelet.crt kubelet.key kubelet-client.crt kubelet-client.key; do
  [ ! -e "/etc/kubernetes/$f" ] || { cat "/etc/kubernetes/$f" > "$f"; rm "/etc/kubernetes/$f"; }
done
. link-kubelet-client.sh
