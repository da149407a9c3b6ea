. environment.sh
. runnable-function.sh
set --
while IFS= read -r argument; do set -- "$@" "$argument"; done
# kubelet checks its flags and feature gates, and then ends, because this file cannot exist.
said=$(timeout -k 5 45 "$(runnable @KUBELET@)" "$@" --config=/dev/null/none 2>&1)
code=$?
case $said in *'open /dev/null/none'*) exit 0 ;; esac
printf '%s\n' "$said"
exit "$code"
