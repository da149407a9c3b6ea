. container-functions.sh
. stop-container-function.sh
. root-kubeconfig-function.sh
umask 077
admin=/etc/kubernetes/admin.conf
own=$(readlink -f /root/.kube/config) || own=
if is_copy_of_admin "$own"; then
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
