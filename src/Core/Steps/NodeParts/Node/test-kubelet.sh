port=$(sed -n 's/^healthzPort: *//p' /var/lib/kubelet/config.yaml)
! is_unhealthy "http://127.0.0.1:${port:-10248}/healthz" || echo unhealthy
