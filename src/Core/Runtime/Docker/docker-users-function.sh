## "docker_users" prints the containers, volumes and images that Docker has for others than Kubernetes.
docker_users() {
  systemctl is-active -q docker && containers=$(timeout 60 docker ps -aq) && volumes=$(timeout 60 docker volume list -q) || return
  echo "$containers" | grep -vxF -e '' -e "$(docker ps -aq --filter label=io.kubernetes.pod.uid)" | sed 's/^/the container /'
  echo "$volumes" | sed -n 's/^./the volume &/p'
  # An image without a digest comes from no registry, so this may be its only copy.
  docker images --digests --format '{{.Repository}} {{.Digest}}' | sed -n '/^<none>/d; /^k8s.gcr.io/d; s/ <none>$//p' |
    grep -vxF -e "$(sed 's/:[^:]*$//' @IMPORTED@)" | sed 's/^/the image /'
}
