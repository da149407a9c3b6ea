## The files for which a step has called "keep".
## Reads: $before $plugins
has_original() { [ -e "$before/files$1" ] || [ -L "$before/files$1" ]; }
is_original() {
  if [ -L "$before/files$1" ]; then [ "$(readlink "$1")" = "$(readlink "$before/files$1")" ]
  elif has_original "$1"; then cmp -s "$1" "$before/files$1" 2> /dev/null
  else [ ! -e "$1" ] && [ ! -L "$1" ]; fi
}
# Only the host has the copies of programs.
has_lost_original() { ! has_original "$1" && grep -qsxF -- "$1" "$before/copied"; }
is_needed_by_others() {
  case $1 in /opt/cni/bin/*) ! has_original "$1" && has_other_networks ;; *) grep -qsxF -- "$1" /var/lib/clusterpanel/spared ;; esac
}
is_ours() {
  # Earlier versions have also copied the owner's small files there. If one is gone, the panel has not deleted it.
  case $1 in
    /var/lib/kubelet/pki/kubelet* | /var/lib/kubelet/kubeadm-flags.env) ;;
    /etc/kubernetes/* | /var/lib/*) [ -e "$1" ] || [ "$(sums_of "$1")" ] || return 1 ;;
  esac
  for name in $plugins; do [ "$1" != "/opt/cni/bin/$name" ] || has_own_plugins || return 0; done
  # An upgrade replaces the program behind the link.
  case $1 in /usr/local/bin/kube*) [ "$(readlink "$1")" != "/usr/bin/${1##*/}" ] || return 0 ;; esac
  # It has the proxy's password.
  [ "${1##*/}" = clusterpanel-proxy.env ] || is_as_left "$1"
}
