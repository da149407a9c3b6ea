# shellcheck disable=SC3013 # dash has -ef
if [ -e /etc/kubernetes/kubelet.conf ] && [ ! /var/lib/kubelet -ef @DIRECTORY@/clusterpanel/kubelet ]; then
  if [ -d @DIRECTORY@/clusterpanel/kubelet ]; then echo unused @DIRECTORY@; else echo missing @DIRECTORY@; fi
fi
