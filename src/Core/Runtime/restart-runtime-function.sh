## "restart_runtime UNIT". Docker's own packages bind it to containerd, so that a plain restart would stop Docker's containers.
restart_runtime() {
  if [ "$1" = containerd ] && [ -S /run/docker.sock ]; then set -- --job-mode=ignore-dependencies "$1"; fi
  systemctl restart "$@"
}
