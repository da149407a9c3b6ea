. environment.sh
. runnable-function.sh
. for-master-function.sh
needed=$(for_master @VERSION@ "$(cat)" |
  "$(runnable @KUBEADM@)" config images list --config /dev/stdin) || exit 1
echo "$needed" | sed 's/^/needs /'
@LIST_IMAGES@ | sed 's/^/has /'
