. environment.sh
echo "now $(date +%s)"
only_certificates() { awk '/-----BEGIN CERTIFICATE-----/ { on = 1 } on { print } /-----END CERTIFICATE-----/ { on = 0 }'; }
for f in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt \
  /var/lib/kubelet/pki/kubelet-client-current.pem /var/lib/kubelet/pki/kubelet.crt; do
  [ -e "$f" ] || continue
  echo "file $f"
  only_certificates < "$f"
done
# kubelet.conf refers to the file above, or contains the certificate until kubelet has moved it there.
for f in /etc/kubernetes/*.conf /root/.kube/config; do
  [ -e "$f" ] || continue
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$f" | head -n 1)
  [ -n "$data" ] || continue
  echo "file $f"
  echo "$data" | base64 -d | only_certificates
done
