. environment.sh
. unit-is-on-function.sh
echo "owner $(cut -d ' ' -f 1,2 /var/lib/clusterpanel/lease 2> /dev/null)"
## An API server that kubelet restarts again and again counts between its starts too.
if { [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] && systemctl is-active -q kubelet; } ||
  ss -ltn 'sport = :@PORT@' | grep -q LISTEN; then
  echo "api-server runs"
fi
for name in floating-ip gateway-ip; do ! unit_is_on $name || echo "unit $name"; done
ip -o -4 addr show scope global | awk '{ split($4, parts, "/"); print "address " parts[1] }'
