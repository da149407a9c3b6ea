## "is_copy_of_admin FILE" is true for a kubeconfig whose only user is this cluster's administrator. The file's server and namespace can
## differ.
field() { sed -n "s/^ *$1-data: *//p" "$2"; }
is_copy_of_admin() {
  [ -f "$1" ] && [ -f /etc/kubernetes/admin.conf ] && grep -qx -e '- name: kubernetes-admin' "$1" &&
    [ "$(grep -c '^[- ] user:' "$1")" = 1 ] && [ "$(grep -c '^[- ] cluster:' "$1")" = 1 ] &&
    [ "$(field certificate-authority "$1")" = "$(field certificate-authority /etc/kubernetes/admin.conf)" ]
}
## Other clusters name their administrator alike, so only its certificates and keys tell this one's login.
known_logins() {
  ! is_copy_of_admin /root/.kube/config || cat /root/.kube/config
  cat /etc/kubernetes/admin.conf /var/lib/clusterpanel/certificates/*/admin.conf /var/lib/clusterpanel/admin-login 2> /dev/null || :
}
## "with_admin_login FILE" prints root's kubeconfig, in which that login is the one of the file, or is missing if the file has none.
with_admin_login() {
  known_logins | awk '
    /^- / { is_ours = 0 }
    $1 !~ /^client-(certificate|key)-data:$/ { if (part == 3) print; next }
    part == 1 { known[$2]; next }
    part == 2 { new[$1] = $2; next }
    is_ours || $2 in known { is_ours = $1 ~ /certificate/; if (!($1 in new)) next; sub(/:.*/, ": " new[$1]) }
    { print }' part=1 - part=2 "$1" part=3 /root/.kube/config
}
has_admin_login() { [ "$(with_admin_login "$1")" = "$(cat /root/.kube/config)" ]; }
set_admin_login() {
  [ -f /root/.kube/config ] || return 0
  if ! has_admin_login "$1"; then
    own=$(readlink -f /root/.kube/config)
    cp -p "$own" "$own.clusterpanel"
    with_admin_login "$1" > "$own.clusterpanel"
    mv -f "$own.clusterpanel" "$own"
  fi
  # kubeadm can replace admin.conf without a copy. The key follows its certificate, so that is enough to find both.
  [ ! -s "$1" ] || sed -n '/client-certificate-data:/p' "$1" > /var/lib/clusterpanel/admin-login
}
