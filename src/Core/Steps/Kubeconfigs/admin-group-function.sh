## "admin_group" prints the group in this master's admin.conf if a revocation has made it, and otherwise nothing.
admin_group() {
  sed -n 's/^ *client-certificate-data: *//p' /etc/kubernetes/admin.conf 2> /dev/null | base64 -d 2> /dev/null | sed '/^-/d' |
    base64 -d 2> /dev/null | LC_ALL=C grep -ao 'clusterpanel:admins:[0-9]\{14\}' || :
}
