## "has_new_settings" is true if containerd's settings have changed since its start. containerd creates its socket again at each start.
has_new_settings() { [ "$(find -L /etc/containerd/config.toml -newer /run/containerd/containerd.sock 2>/dev/null)" ]; }
