## "containerd_users" prints who uses containerd besides Kubernetes.
containerd_users() {
  # Docker from a distribution's packages has no containerd of its own.
  if command -v dockerd > /dev/null && [ ! -e /var/lib/clusterpanel/installed/docker ] && [ ! -d /run/docker/containerd/daemon ]; then
    echo Docker
  fi
  systemctl is-active -q containerd && namespaces=$(timeout 60 ctr namespaces ls) || return
  for namespace in $(echo "$namespaces" | awk 'NR > 1 && $1 != "k8s.io" { print $1 }'); do
    # Each list has a heading.
    for objects in containers content snapshots; do
      timeout 60 ctr -n "$namespace" $objects ls | awk -v name="$namespace" 'END { if (NR != 1) print "its namespace", name }'
    done
  done
}
