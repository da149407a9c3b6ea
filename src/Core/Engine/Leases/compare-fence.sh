if [ -s /var/lib/clusterpanel/lease ]; then
  read -r fence_panel fence_cluster fence_token fence_owner < /var/lib/clusterpanel/lease
  if [ "$fence_panel" != @PANEL@ ] || [ "$fence_cluster" != @CLUSTER@ ]; then
    echo "this host belongs to cluster $fence_cluster of panel $fence_panel (last writer: $fence_owner)" >&2
    exit @FOREIGN@
  fi
  if [ "$fence_token" -gt @TOKEN@ ]; then
    echo "a newer lease holder changed this host: token $fence_token of $fence_owner, ours is @TOKEN@" >&2
    exit @OUTDATED@
  fi
fi
