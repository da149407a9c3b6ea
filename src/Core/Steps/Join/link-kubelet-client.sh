## Makes kubelet-client.crt and its key, if the working directory has them, kubelet's current certificate.
# In kubelet's own form: one file, and a link to the latest one.
if [ -e kubelet-client.crt ]; then
  file=kubelet-client-$(date -u +%Y-%m-%d-%H-%M-%S).pem
  cat kubelet-client.crt kubelet-client.key > "$file"
  rm -f kubelet-client.crt kubelet-client.key
  ln -sfn "$file" /var/lib/kubelet/pki/kubelet-client-current.pem
fi
