#!/bin/bash
# Signs every certificate of this node again, with no validity. A worker needs the cluster's CA key in /root/ca.key.
set -euo pipefail
cd /etc/kubernetes
key=pki/ca.key
[ -e $key ] || key=/root/ca.key
pair=$(mktemp)
trap 'rm -f "$pair"' EXIT
expired() {
  openssl x509 -x509toreq -in "$pair" -key "$pair" -copy_extensions copy -ext subjectAltName,keyUsage,extendedKeyUsage |
    openssl x509 -req -copy_extensions copy -CA "pki/$1.crt" -CAkey "${2:-pki/$1.key}" -set_serial $RANDOM -days 0 2> /dev/null
}
expire() {
  for name in "${@:2}"; do
    [ -e "pki/$name.crt" ] || continue
    cat "pki/$name".{crt,key} > "$pair"
    expired "$1" > "pki/$name.crt"
  done
}
if [ "${1:-}" != kubelet ]; then
  expire ca apiserver apiserver-kubelet-client
  expire etcd/ca apiserver-etcd-client etcd/{server,peer,healthcheck-client}
  expire front-proxy-ca front-proxy-client
  for file in ./*.conf; do
    grep -q client-certificate-data "$file" || continue
    sed -n 's/.*client-[a-z]*-data: //p' "$file" | tr -d '"' | base64 -d > "$pair"
    sed -i "s|client-certificate-data: .*|client-certificate-data: $(expired ca $key | base64 -w 0)|" "$file"
  done
fi
cat /var/lib/kubelet/pki/kubelet-client-current.pem > "$pair"
{ expired ca $key; openssl pkey -in "$pair"; } > /var/lib/kubelet/pki/kubelet-client-current.pem
rm -f /root/ca.key
