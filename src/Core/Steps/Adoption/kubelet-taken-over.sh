@UNIT_FUNCTIONS@
[ ! -e /var/lib/clusterpanel/found-kubelet ] || { echo "an earlier attempt was interrupted"; exit 0; }
. check-kubelet-unit.sh
for name in kubelet admin super-admin; do
  if grep -s '^ *server:' /etc/kubernetes/$name.conf | grep -qvF 'https://@ENDPOINT@'; then echo "$name.conf has another server"; exit 0; fi
done
echo right
