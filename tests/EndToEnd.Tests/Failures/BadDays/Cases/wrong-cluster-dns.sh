#!/bin/bash
# Source: https://github.com/kubesphere/kubesphere/issues/2031 (also kubernetes/release#188, kubernetes/kubernetes#33881,
#   poseidon/matchbox#180)
# Symptom: one kubelet gets the DNS address of another cluster. CoreDNS works, but each pod that starts on this node from now on resolves no
#   name.
# Right: Degraded, names the node and clusterDNS. The offered button brings back the right address, and no remedy keeps the wrong one.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/wrong-cluster-dns; mkdir -p "$S"
F=/var/lib/kubelet/config.yaml
address() { sed -n '/^clusterDNS:/{n;s/^ *- *"*\([0-9.]*\)"*$/\1/p}' $F; }
set_address() {
  sed -i "/^clusterDNS:/{n;s/[0-9][0-9.]*/$1/}" $F
  systemctl restart kubelet
  for _ in $(seq 30); do curl -sf -m 2 -o /dev/null http://127.0.0.1:10248/healthz && break; sleep 1; done
}
plant() {
  right=$(address)
  [ "$right" ] || { echo "no clusterDNS in $F" >&2; exit 3; }
  [ -s "$S/right" ] || echo "$right" > "$S/right"
  # A free address of the cluster's own Service range.
  set_address "${right%.*}.3"
  echo "new pods ask $(address) instead of $(cat "$S/right")"
}
# A new pod, which is static because workers cannot create others.
check() {
  name=bad-day-dns-$RANDOM folder=/etc/kubernetes/manifests
  mkdir -p $folder
  trap 'rm -f $folder/bad-day-dns.yaml' EXIT
  cat > $folder/.bad-day <<POD
apiVersion: v1
kind: Pod
metadata: {name: $name, namespace: default}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: lab.local/hostgw:1.0
    imagePullPolicy: Never
    command:
    - sh
    - -c
    - |
      if busybox timeout -s KILL 3 curl -sk -o /dev/null https://kubernetes.default.svc/version; then v=resolves; else v=fails; fi
      echo "verdict \$v with" \`grep nameserver /etc/resolv.conf\`; sleep 60
POD
  mv $folder/.bad-day $folder/bad-day-dns.yaml
  while [ $SECONDS -lt 14 ]; do
    verdict=$(grep -hos 'verdict .*' /var/log/pods/default_"$name"-*/main/*.log)
    case $verdict in *resolves*) echo "$verdict"; return 1 ;; *fails*) echo "$verdict"; return 0 ;; esac
    sleep 0.3
  done
  echo "the pod has not answered in time; check again"; return 2
}
undo() { [ ! -s "$S/right" ] || [ "$(address)" = "$(cat "$S/right")" ] || set_address "$(cat "$S/right")"; }
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
