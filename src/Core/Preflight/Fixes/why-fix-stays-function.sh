## "why_fix_stays FILE" prints why the way back in that file must not run, or nothing. Needs as-left-functions.sh.
## The check is not part of the way back, because hosts still have the ways back that earlier versions of the panel have stored.
. fixed-files-function.sh
why_fix_stays() {
  for fixed in $(fixed_files "${1##*/}"); do is_as_left "$fixed" || { echo "$fixed has changed since"; return; }; done
  case ${1##*/} in runtime | containerd) ;; *) return 0 ;; esac
  if grep -qs /etc/containerd/ /var/lib/clusterpanel/spared; then echo "others use the panel's containerd"; return; fi
  # The runtime was stopped before the fix.
  if [ -e /etc/containerd/before-clusterpanel/stopped ] || grep -qx 'systemctl stop docker' "$1"; then
    if pgrep -af '[c]ontainerd-shim' | grep -qv k8s.io; then echo "containers run on this host"; fi
  fi
}
