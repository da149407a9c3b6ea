#!/bin/bash
# Source: https://github.com/kubernetes/kubernetes/issues/84783 (also #135711, #110478, #86676)
# Symptom: after a power cut, one of kubelet's state files is damaged (here, it has only zeros). kubelet exits at each start, and the Node
#   is not Ready.
# Right: Degraded, names the node and the file. The mildest remedy sets the file aside; one that rebuilds the node works too, but costs its
#   pods.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/kubelet-checkpoint-damaged; mkdir -p "$S"
F=/var/lib/kubelet/cpu_manager_state
plant() {
  [ -s $F ] || { echo "$F is not there" >&2; exit 3; }
  systemctl stop kubelet
  [ -e "$S/state" ] || cp -p $F "$S/state"
  head -c "$(stat -c %s "$S/state")" /dev/zero > $F
  systemctl start kubelet
}
# kubelet's port is open for a moment after each start, so the same process must still answer later.
check() {
  first=$(systemctl show -p MainPID --value kubelet); sleep 10
  if [ "$first" != 0 ] && [ "$first" = "$(systemctl show -p MainPID --value kubelet)" ] &&
    curl -sf -m 3 -o /dev/null http://127.0.0.1:10248/healthz; then echo "kubelet keeps running"; return 1; fi
  echo "kubelet does not keep running"
}
undo() {
  [ -e "$S/state" ] && [ -e $F ] && ! grep -qa policyName $F || return 0
  cat "$S/state" > $F; systemctl restart kubelet
}
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
