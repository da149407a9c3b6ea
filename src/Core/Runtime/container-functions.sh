## "running NAME" prints the IDs of the running containers of that static pod, and takes further options of "ps".
## "inside NAME COMMAND..." runs a command in the newest one.
## A caller can set $ps_limit to the seconds that "running" waits for the runtime.
## Reads: $ps_limit
. static-pod-names-functions.sh
# Not every package contains crictl, and it reaches Docker only through kubelet, which may be stopped.
with_docker() { grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env; }
running() {
  static_pods "$1" | (
    name=$1 runtime=crictl by=--label=
    shift
    if with_docker; then runtime=docker by=--filter=label=; fi
    while read -r pod; do
      ${ps_limit:+timeout "$ps_limit"} "$runtime" ps -q "$@" "${by}io.kubernetes.pod.namespace=kube-system" \
        "${by}io.kubernetes.pod.name=$pod" "${by}io.kubernetes.container.name=$name" 2>/dev/null </dev/null
    done
  )
}
inside() {
  in=$(running "$1" | head -n 1)
  shift
  # Up to 3.3, etcdctl uses the old API by default.
  if with_docker; then docker exec -e ETCDCTL_API=3 "$in" "$@"; else crictl exec "$in" "$@"; fi
}
