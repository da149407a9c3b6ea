## "remove_ended NAME" removes the containers of a static pod that does not run. Needs container-functions.sh.
# While a pod has an ended container, kubelet delays the next one for up to five minutes. crictl removes them with their sandbox.
remove_ended() {
  if with_docker; then
    running "$1" -a --filter status=exited | xargs -r docker rm
  else
    static_pods "$1" | while read -r name; do
      crictl pods -q --label io.kubernetes.pod.namespace=kube-system --label "io.kubernetes.pod.name=$name"
    done | xargs -r crictl rmp -f
  fi > /dev/null 2>&1
}
