if ! systemctl is-enabled -q docker; then : > /var/lib/clusterpanel/docker-was-disabled; fi
systemctl enable -q --now docker
