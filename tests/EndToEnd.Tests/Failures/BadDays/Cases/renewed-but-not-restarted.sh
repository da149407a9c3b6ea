#!/bin/bash
# Source: https://github.com/kubernetes/kubernetes/issues/20381 (its late comments; also #103575, projectcalico/calico#7846)
# Symptom: the certificates had expired, and the owner has renewed them by hand without a restart. All files are valid, but the running
#   scheduler still has the expired one. It is refused by the API server, passes its liveness probe, and no new pod gets a node.
# Right: Degraded, names the schedulers and that they are refused. Repair restarts them, or does not claim success.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/renewed-but-not-restarted; mkdir -p "$S"
F=/etc/kubernetes/scheduler.conf
k() { timeout 4 kubectl --kubeconfig /etc/kubernetes/admin.conf -n default "$@"; }
running() { crictl ps -q --name '^kube-scheduler$'; }
status_of() { curl -sk -m 2 -o /dev/null -w '%{http_code}' "https://127.0.0.1:10259/$1" || :; }
plant() {
  grep -q client-key-data $F || { echo "no master, or $F has no key" >&2; exit 3; }
  umask 077; cat $F > "$S/valid"
  sed -n 's/.*client-key-data: *//p' $F | tr -d '"' | base64 -d > "$S/key"
  echo extendedKeyUsage=clientAuth > "$S/usage"
  openssl req -new -key "$S/key" -subj /CN=system:kube-scheduler -out "$S/request"
  openssl x509 -req -in "$S/request" -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -set_serial $RANDOM -days 0 \
    -extfile "$S/usage" -out "$S/expired" 2> /dev/null
  sleep 2
  # The file is valid again as soon as the new process has read it.
  trap 'cat "$S/valid" > $F; rm -f "$S/valid" "$S/key"' EXIT
  sed "s|client-certificate-data: .*|client-certificate-data: $(base64 -w 0 "$S/expired")|" "$S/valid" > $F
  old=$(running); [ -z "$old" ] || crictl stop "$old"
  for _ in $(seq 120); do
    sleep 1; new=$(running)
    if [ "$new" ] && [ "$new" != "$old" ] && [ "$(status_of livez)" = 200 ]; then
      sleep 2; echo "the scheduler runs with the expired certificate: healthz $(status_of healthz), readyz $(status_of readyz)"; return
    fi
  done
  echo "the scheduler has not started again" >&2; exit 4
}
# This master's scheduler must have read the cluster, and some scheduler must judge a new pod. No node fits that pod, so it starts nothing.
check() {
  [ "$(status_of readyz)" = 200 ] || { echo "this master's scheduler cannot work"; return 0; }
  name=bad-day-pod-$RANDOM
  k run "$name" --image lab.local/hostgw:1.0 --overrides '{"spec":{"nodeSelector":{"bad-day":"none"}}}' > /dev/null || return 2
  seen=
  while [ -z "$seen" ] && [ $SECONDS -lt 7 ]; do
    sleep 0.5; seen=$(k get pod "$name" -o 'jsonpath={.status.conditions[*].type}')
  done
  k delete pod "$name" --wait=false > /dev/null
  [ -z "$seen" ] || { echo "a scheduler judges new pods"; return 1; }
  echo "no scheduler judges new pods"
}
undo() { [ "$(status_of readyz)" = 200 ] || running | xargs -r crictl stop; }
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
