## Removes all containers that Docker has for pods, and ignores failures.
docker ps -aq --filter label=io.kubernetes.pod.uid 2>/dev/null | while read -r container; do
  timeout 60 docker rm -f -v "$container" >/dev/null 2>&1 || :
done
