## Prints what the panel has put on a node. Every version of the panel has left these files.
echo "installed yes"
[ ! -e @LOADED@ ] || { echo "image-list yes"; sed 's/^/has-image /; 5000q' @LOADED@; }
grep -s ^ADDRESS= /etc/clusterpanel/floating-ip.conf /etc/clusterpanel/gateway-ip.conf | sed 's,^.*/\(.*\)\.conf:ADDRESS=,shares-\1 ,'
## Only the logins and the proxy's URL are alike on all nodes, whatever their runtime's version and their network.
if [ -d /var/lib/clusterpanel/registries ]; then
  sed -n '/^# clusterpanel begin/,/^# clusterpanel end/s/^ *auth = //p' /etc/containerd/config.toml 2> /dev/null |
    cksum | sed 's/^/pulls-with Registries /'
fi
for proxy_file in /etc/systemd/system/*.service.d/clusterpanel-proxy.env; do
  [ ! -e "$proxy_file" ] || echo "pulls-with Proxy $(grep ^HTTPS_PROXY= "$proxy_file" | cksum)"
done
cat /var/lib/clusterpanel/settings/released-* 2> /dev/null
grep -soE '^(kind|tlsCipherSuites|seccompDefault):' /var/lib/kubelet/config.yaml | sed 's/^/kubelet-has /'
. firewall-health.sh
. admin-group-function.sh
if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
  echo "admin-group $(admin_group)"
  echo "server-has --manifest=yes"
  grep -v '^[[:space:]]*#' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -oE -e "--(@FLAGS@)=[^\"' ]*" | sed 's/^/server-has /'
fi
