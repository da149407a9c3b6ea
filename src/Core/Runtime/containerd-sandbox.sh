## "sandbox PROGRAM…" runs a program of $image without a network, with $memory bytes, and with the folder $work as /work.
## Reads: $image $memory $work
sandbox() {
  ctr -n k8s.io run --rm --cpus 1 --memory-limit "${memory:?}" --env ETCDCTL_API=3 \
    --mount "type=bind,src=${work:?},dst=/work,options=rbind:rw" "${image:?}" clusterpanel-sandbox "$@" < /dev/null
}
in_sandbox() { ctr -n k8s.io task exec --exec-id "$(cat /proc/sys/kernel/random/uuid)" clusterpanel-sandbox "$@" < /dev/null; }
end_sandbox() {
  ctr -n k8s.io task delete --force clusterpanel-sandbox > /dev/null 2>&1 || :
  ctr -n k8s.io container delete clusterpanel-sandbox > /dev/null 2>&1 || :
  ctr -n k8s.io snapshot delete clusterpanel-sandbox > /dev/null 2>&1 || :
}
