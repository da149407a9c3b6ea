## "start_kubelet" restarts kubelet, and fails with $reason if it does not come up. "node_goes_back" undoes an unfinished change.
## The file $started is written just before the restart, so that "kubelet_log" can begin there.
## Sets: $reason $started
. rollback-copies-functions.sh
. kubelet-error-functions.sh
node_state() (
  # For the cache of kubectl, which must not stay on a worker.
  export HOME="${rollback_copies%/*}"
. node-readiness.sh
)
# Demands only what was true before: the API server can be down, and the pod network can be missing.
reports() {
  [ "$reported" ] || return 0
  state=$(node_state 2> /dev/null) && [ "${state#* }" != "${reported#* }" ] || return
  [ "${reported%% *}" != True ] || [ "${state%% *}" = True ]
}
# With another policy or reservation, kubelet refuses its record of the CPUs and memory of pods. Without it, it assigns them again.
drop_refused_state() {
  for manager in cpu memory; do
    case $dropped in *"$manager"*) continue ;; esac
    if kubelet_log "$started" | grep -E "start $manager manager error|drain.*${manager}_manager_state|${manager}manager. - please drain" |
      grep . > /dev/null; then
      echo "kubelet refuses ${manager}_manager_state of its earlier settings; deleting it"
      rm -f "/var/lib/kubelet/${manager}_manager_state"
      dropped=$dropped$manager starts=0
    fi
  done
}
start_kubelet() {
  started=${rollback_copies%/*}/started rounds=0 starts=0 steady=0 process='' dropped=''
  reported=$(node_state 2> /dev/null) || reported=
  : > "$started"
  systemctl restart kubelet || :
  while [ "$rounds" -lt 90 ] && [ "$starts" -le 3 ]; do
    sleep 1
    now=$(systemctl show -p ExecMainPID kubelet) rounds=$((rounds + 1))
    [ "$now" = "$process" ] || process=$now starts=$((starts + 1)) steady=0
    if ss -ltn 'sport = :10250' | grep -q LISTEN; then steady=$((steady + 1)); else steady=0; drop_refused_state; fi
    # kubelet listens before it has tried all its settings.
    if [ "$steady" -ge 8 ] && reports; then return 0; fi
  done
  reason="[ERROR kubelet]: does not come up: $(kubelet_error "$started")"
  return 1
}
node_goes_back() {
  [ -d "$rollback_copies" ] || return 0
  echo "kubelet rolls back to its previous files"
  restore_copies && systemctl daemon-reload || exit
  if start_kubelet; then reason=; fi
  forget_copies
  [ -z "$reason" ] || { echo "also with its previous files, kubelet ${reason#*: }" >&2; return 1; }
}
