## "sandbox PROGRAM…" runs a program of $image without a network, with $memory bytes, and with the folder $work as /work.
## Reads: $image $memory $work
sandbox() {
  program=$1
  shift
  docker run --rm --name clusterpanel-sandbox --network none --cpus 1 --memory "${memory:?}" --env ETCDCTL_API=3 \
    --security-opt label=disable --volume "${work:?}:/work" --entrypoint "$program" "${image:?}" "$@"
}
in_sandbox() { docker exec clusterpanel-sandbox "$@"; }
end_sandbox() { docker rm --force clusterpanel-sandbox > /dev/null 2>&1 || :; }
