#!/bin/bash
# Symptom: somebody deletes the bridge of the pod network. Running pods reach nothing, but a new pod creates the bridge again and works.
# Right: Degraded, names the node. Repair attaches the pods again, or does not claim success.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
k() { kubectl --kubeconfig /etc/kubernetes/admin.conf -n default "$@"; }
address() { k get pod early -o 'jsonpath={.status.podIP}'; }
plant() {
  k run early --image lab.local/hostgw:1.0 --overrides "{\"spec\":{\"nodeName\":\"$(hostname)\"}}" --command -- sleep 9999
  k wait --for=condition=Ready pod/early --timeout=100s
  ip link delete "$(ip -o route get "$(address)" | sed 's/.* dev \([^ ]*\).*/\1/')"
}
# A pod that is reached refuses the connection at once.
check() { ! timeout 3 bash -c "true <> /dev/tcp/$(address)/9" 2>&1 | grep 'Connection refused'; }
undo() { k delete pod early --now --ignore-not-found; }
# check: 0 if the harm is present, 1 if it is gone.
case ${1:-} in plant) plant ;; undo) undo ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
