. etcd-function.sh
. etcd-works-function.sh
. etcd-leads-function.sh
. kept-manifests-functions.sh
. watched-function.sh
. hurry-function.sh
. keep-dns-functions.sh
. patch-kubelet-function.sh
. admin-group-function.sh
. forget-unfinished-settings.sh
keep_copies
mkdir -p /var/lib/clusterpanel/kubeadm
# kubeadm 1.29 writes admin.conf anew, with a group that the panel may have revoked.
admin=/var/lib/clusterpanel/kubeadm/admin.conf
restore_admin() { [ ! -e $admin ] || mv -f $admin /etc/kubernetes/admin.conf; }
[ "$(admin_group)" ] || restore_admin
[ -z "$(admin_group)" ] || cp -p /etc/kubernetes/admin.conf $admin
[ "$(cat "$begun" 2>/dev/null)" = @VERSION@ ] || echo @VERSION@ > "$begun"
# An interrupted kubeadm can leave static pods without a manifest or with one that does not work. It would not start again then.
put_back missing
put_back broken
# What works now is the way back. The manifests of earlier runs can lack later settings, such as encryption.
if [ "$returned" ]; then await_returned; elif all_work; then touch "$begun"; fi
returned=
own=$(etcd endpoint status 2>/dev/null | leads | cut -d ' ' -f 1) || own=
if [ "$own" ]; then
  # If possible to the master that is upgraded last, so that the leadership moves as rarely as possible.
  other=$(etcd member list | awk -F ', ' -v own="$own" -v next_leader='//@NEXT_LEADER@:' '
    $1 == own || $2 != "started" { next }
    !any || index($4, next_leader) { any = $1 }
    END { print any }')
  [ -z "$other" ] || etcd move-leader "$other" || echo "the leadership did not move; etcd elects a new leader when this one stops" >&2
fi
. delete-functions.sh
# Each run of kubeadm keeps a copy of etcd's data, also if it fails. Several could fill the disk, and the panel has saved a snapshot.
delete /etc/kubernetes/tmp/kubeadm-backup-etcd*[0-9]
# kubeadm also restarts an etcd that keeps its image, and kubelet can then wait for minutes for the API server that needs this etcd.
image=$(@KUBEADM@ config images list --kubernetes-version @VERSION@ 2>/dev/null | grep '/etcd:') || image=
set --
if [ "$image" ] && [ "$image" = "$(sed -n 's/^ *image: //p' "$manifests/etcd.yaml")" ]; then set -- --etcd-upgrade=false; fi
save_dns
hurry >/dev/null 2>&1 9>&- &
hurrying=$!
trap 'kill "$hurrying" 2>/dev/null || :' EXIT
code=0
watched @KUBEADM@ upgrade @ARGUMENTS@ "$@" || code=$?
restore_admin
kill "$hurrying" 2>/dev/null || :
trap - EXIT
# The old kubelet can restart before its own upgrade, and must not lose its patches then.
if { [ "$code" != 0 ] || ! patch_kubelet; } && restore_copies; then forget_copies; fi
if [ "$code" = 0 ] && ! all_work; then
  echo "$component does not respond" >&2
  code=1
fi
if [ "$code" != 0 ]; then
  # A kubeadm that was stopped could not go back itself.
  if grep -q '^.ERROR etcd' rejected; then put_back all
  elif [ -s rejected ]; then returned=yes
  fi
  put_back broken
  # Without kubelet, no pod starts.
  if [ "$returned" ] && ! grep -q '^.ERROR kubelet' rejected; then await_returned; fi
  ## In the background, so that an error ends only this function. The next run then finds its files.
  restore_dns >/dev/null 2>&1 &
  wait $! || :
  crashed=$(awk -F '\t' '$3 != "" && ++starts[$1] == 3 { print $1 " exits again and again: " $3 }' starts)
  if [ "$returned$crashed" ] || [ -s rejected ]; then
    [ -s rejected ] || echo "$crashed" >&2
    echo "a static pod of @VERSION@ did not start, so this master is back at its previous manifests" >&2
    exit @WENT_BACK@
  fi
  exit "$code"
fi
restore_dns
echo @VERSION@ > /var/lib/clusterpanel/kubeadm/upgraded
rm -f "$begun"
