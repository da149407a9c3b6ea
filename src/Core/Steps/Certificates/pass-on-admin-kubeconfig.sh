. container-functions.sh
. stop-container-function.sh
umask 077
admin=/etc/kubernetes/admin.conf
own=$(readlink -f /root/.kube/config) || own=
field() { sed -n "s/^ *$1-data: *//p" "$2"; }
# The file can have other clusters and users, and its server and namespace are the owner's choice.
if [ -f "$own" ] && grep -qx -e '- name: kubernetes-admin' "$own" && [ "$(field client-certificate "$own" | wc -l)" = 1 ] &&
  [ "$(field certificate-authority "$own")" = "$(field certificate-authority $admin)" ]; then
  awk 'NR == FNR { if ($1 ~ /^client-(certificate|key)-data:$/) new[$1] = $2; next } $1 in new { sub(/:.*/, ": " new[$1]) } 1' \
    $admin "$own" > "$own.new"
  mv -f "$own.new" "$own"
elif [ -f "$own" ]; then
  echo "$own is not a copy of admin.conf, and stays as it is."
fi
# kube-vip mounts that file, and reads it once.
if grep -qs 'admin\.conf' /etc/kubernetes/manifests/kube-vip.yaml; then
  running kube-vip | while read -r container; do stop_container 5 "$container"; done
fi
