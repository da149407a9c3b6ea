## The runtime uses the first file.
for file in /etc/cni/net.d/*; do case $file in *.conf | *.conflist | *.json) break ;; esac; file=; done
[ -s "$file" ] || { echo unconfigured; exit; }
## Calico's configuration also has the type of its policy.
grep -o '"type" *: *"[^"]*"' "$file" | cut -d '"' -f 4 | grep -vx k8s | while read -r plugin; do
  [ -x "/opt/cni/bin/$plugin" ] || echo "plugin /opt/cni/bin/$plugin"
done
. detached-pods-function.sh
[ -z "$(detached_pods)" ] || echo detached
