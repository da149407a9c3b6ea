. resolves-function.sh
file=/var/lib/kubelet/config.yaml
grep -q KubeletConfiguration $file || exit 0
## A flag takes precedence, and is no field that the panel could revert.
! grep -qsE '^[^#]*--cluster-d(ns|omain)' /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet || exit 0
awk '
  /^clusterDomain:/ { domain = $2 }
  /^[^ #-]/ { is_dns = /^clusterDNS:/ }
  is_dns && !address && match($0, /[0-9]+[.][0-9.]+/) { address = substr($0, RSTART, RLENGTH) }
  END { gsub(/[^-.a-zA-Z0-9]/, "", domain); print (address ? address : "none"), domain }' $file | {
  read -r address domain
  [ "${domain%.}" = @DOMAIN@ ] || echo "domain ${domain:-none} @DOMAIN@"
  ## A cache on the node has another address, and answers. If the Service is silent too, the DNS itself has failed.
  case $address in
    @ADDRESS@) ;;
    none) echo "address none @ADDRESS@" ;;
    *) resolves "$address" || ! resolves @ADDRESS@ || echo "address $address @ADDRESS@" ;;
  esac
}
