## kubelet's files are on that disk, so the host would look as if it had never joined.
# shellcheck disable=SC3013 # dash has -ef
if [ -e /etc/kubernetes/kubelet.conf ] && [ ! /var/lib/kubelet -ef @DIRECTORY@/clusterpanel/kubelet ]; then
  if [ -d @DIRECTORY@/clusterpanel/kubelet ]; then echo "disk unused"; else echo "disk missing"; fi
  exit 0
fi
