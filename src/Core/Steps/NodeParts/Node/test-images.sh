. pod-sandbox-function.sh
present=$(timeout 6 @LIST_IMAGES@) || exit 0
## A configuration can omit the default registry.
present=$(echo "$present" | sed -E 'p; s,^docker.io/(library/)?,,')
## The first names are enough for a finding.
missing=$({ pod_sandbox_image | grep -v @; cat /var/lib/clusterpanel/pinned; cut -d ' ' -f 2 @LOADED@; } |
  grep -vxF "${present:-none}" | awk 'NF && !seen[$0]++' | head -n 4 | xargs)
[ -z "$missing" ] || echo "missing $missing"
