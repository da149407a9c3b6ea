. environment.sh
. runnable-function.sh
. kubelet-accepts-function.sh
set --
while IFS= read -r argument; do set -- "$@" "$argument"; done
kubelet_accepts "$(runnable @KUBELET@)" "$@" && exit
printf '%s\n' "$said"
exit "$code"
