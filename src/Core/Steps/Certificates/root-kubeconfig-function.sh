## "is_copy_of_admin FILE" is true for a kubeconfig whose only user is this cluster's administrator. Its server and namespace can differ.
field() { sed -n "s/^ *$1-data: *//p" "$2"; }
is_copy_of_admin() {
  [ -f "$1" ] && [ -f /etc/kubernetes/admin.conf ] && grep -qx -e '- name: kubernetes-admin' "$1" &&
    [ "$(field client-certificate "$1" | wc -l)" = 1 ] &&
    [ "$(field certificate-authority "$1")" = "$(field certificate-authority /etc/kubernetes/admin.conf)" ]
}
