## "settle SECONDS" waits for the updated member, or else goes back to the kept manifest and fails. Needs etcd-function.sh.
. etcd-update-functions.sh
. etcd-works-function.sh
. hurry-etcd-function.sh
. within-function.sh
serves() { if listens 2379; then works; else hurry_etcd >/dev/null 2>&1; return 1; fi; }
is_updated() { serves && [ "$(patch_state)" = right ]; }
# Each start has a log, which kubelet soon deletes. One of them is that of the previous pod.
keeps_exiting() {
  logs=$({ echo "${logs:-}"; static_logs etcd | xargs -I LOG find LOG -newer "$manifest" 2>/dev/null; } | sort -u)
  [ "$(echo "$logs" | grep -c .)" -ge 5 ]
}
is_decided() { if is_updated; then updated=yes; else keeps_exiting; fi; }
settle() {
  if within "$1" is_decided && [ "${updated:-}" ]; then return; fi
  # kubelet deletes the log with the pod.
  ps_limit=10 running etcd -a | sed -n 1p | xargs -r timeout 10 crictl logs --tail 20 || :
  mv -f "$kept" "$manifest"
  # A kubelet that has started without its API server deletes no pod, so the previous one would wait for the broken one forever.
  within 90 serves || { systemctl restart kubelet && within 90 serves; } || echo "etcd does not respond yet" >&2
  echo "$image did not become a healthy etcd @MINOR@.@PATCH@ or later, so this master is back at its previous manifest" >&2
  return 1
}
