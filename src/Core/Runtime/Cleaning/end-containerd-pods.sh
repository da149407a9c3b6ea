## Stops and removes all pods of containerd, and ignores failures.
if command -v crictl >/dev/null 2>&1; then
  crictl pods -q 2>/dev/null | while read -r pod; do timeout 60 crictl --timeout 60s rmp -f "$pod" >/dev/null 2>&1 || :; done
fi
