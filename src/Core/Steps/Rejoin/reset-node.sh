@REMOVE_NODE@
@NETWORK_FUNCTIONS@
# Pods use the first configuration. Until the pod network has written its own again, that would be one of these.
follows=''
for file in /etc/cni/net.d/*; do
  # Multus needs the next one.
  case $file in *multus*) continue ;; *.conf | *.conflist | *.json) ;; *) continue ;; esac
  if is_pod_network_file "$file"; then follows=yes; continue; fi
  case $follows$file in yes* | *podman* | *nerdctl*) mv -f "$file" "$file.clusterpanel-hidden" ;; esac
done
. remove-network.sh
# A copy of a manifest would run instead of the new one.
for file in /etc/kubernetes/manifests/*; do
  if is_mount "$file"; then continue; fi
  ! grep -qsE '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file" || put_aside "$file"
done
# The join installs only plugins that are missing.
for file in $(listed kept | grep '^/opt/cni/bin/' || :); do
  is_as_left "$file" || CNI_COMMAND=VERSION timeout 10 "$file" < /dev/null 2> /dev/null | grep -q cniVersion || put_aside "$file"
done
delete /etc/kubernetes/clusterpanel /etc/clusterpanel/apilb.conf /usr/local/lib/clusterpanel/apilb*
. earlier-owner-files.sh
. report-etcd-copies.sh
