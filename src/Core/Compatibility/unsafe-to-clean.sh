## Prints a path at which the cleaning of version 1.0.0 or earlier could delete the owner's data, or nothing.
. environment.sh
. delete-functions.sh
. panel-data-function.sh
{
  # Every node has Secrets in memory, and Calico and Cilium mount cgroups.
  harmless=$(awk '$3 ~ /^(cgroup2|bpf)$/ || ($3 == "tmpfs" && $2 ~ /\/pods\/[^\/]*\/volumes\/kubernetes.io~/) { print $2 }' /proc/mounts)
  for folder in /var/lib/clusterpanel @TREES@ /var/lib/docker/volumes; do mounts_at "$folder/"; done | grep -avxF -e "$harmless" && exit
  if has_panel_data; then echo /var/lib/clusterpanel; exit; fi
  # It reads paths as lines.
  set -- @TREES@
  for runtime in containerd docker; do
    [ ! -e /var/lib/clusterpanel/installed/$runtime ] || set -- "$@" /var/lib/$runtime /etc/$runtime
  done
  find -H "$@" -xdev -name "$(printf '*\n*')" -print -quit 2> /dev/null
} | sed -n '1 { s/\\040/ /g; p; }'
