## "containers" lists all containers. "log_of NAME" prints the end of a static pod's newest log. Needs container-functions.sh.
## $ps_limit is only for the call of "running".
## Sets: $ps_limit
containers() { if with_docker; then timeout 10 docker ps -a --filter label=io.kubernetes.pod.uid; else timeout 10 crictl ps -a; fi; }
log_of() {
  newest=$(ps_limit=10 running "$1" -a | sed -n 1p)
  [ -n "$newest" ] || return 0
  if with_docker; then timeout 10 docker logs --tail 40 "$newest"; else timeout 10 crictl logs --tail 40 "$newest"; fi
}
