## Prints what the panel has put on a node. Every version of the panel has left these files.
echo "installed yes"
[ ! -e @LOADED@ ] || { echo "image-list yes"; sed 's/^/has-image /; 5000q' @LOADED@; }
grep -s ^ADDRESS= /etc/clusterpanel/floating-ip.conf /etc/clusterpanel/gateway-ip.conf | sed 's,^.*/\(.*\)\.conf:ADDRESS=,shares-\1 ,'
cat /var/lib/clusterpanel/settings/released-* 2> /dev/null
grep -soE '^(kind|tlsCipherSuites|seccompDefault):' /var/lib/kubelet/config.yaml | sed 's/^/kubelet-has /'
if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
  echo "server-has --manifest=yes"
  grep -v '^[[:space:]]*#' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -oE -e "--(@FLAGS@)=[^\"' ]*" | sed 's/^/server-has /'
fi
