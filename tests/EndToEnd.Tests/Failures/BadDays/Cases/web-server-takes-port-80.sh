#!/bin/bash
# Source: https://github.com/k3s-io/k3s/issues/2403 (a host's web server against Traefik); traefik/traefik#872 (the crash)
# Symptom: a package brings a web server, which gets port 80 first at the next boot. Traefik crashes here for good, so the gateway IP has no
#   spare node.
# Right: Degraded, names the node, quotes Traefik's error and names the program on port 80.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
gateway() { crictl ps -q --name '^traefik$'; }
plant() {
  [ "$(gateway)" ] || { echo "no Traefik runs here" >&2; exit 3; }
  # The order of a boot: the web server starts before kubelet.
  systemctl stop kubelet; trap 'systemctl start kubelet' EXIT
  gateway | xargs -r crictl stop --timeout 15 > /dev/null
  systemd-run -q --collect --unit intranet-web -p Restart=always socat TCP-LISTEN:80,reuseaddr,fork 'SYSTEM:echo intranet'
  sleep 1; systemctl start kubelet
  for _ in {1..60}; do
    said=$(grep -hs 'address already in use' /var/log/pods/traefik_*/traefik/*.log | tail -n 1)
    [ -z "$said" ] || break; sleep 1
  done
  echo "Traefik says: ${said:-NOTHING about its port, so the fault may not work}"
}
# A new sandbox ends the back-off.
undo() {
  systemctl stop intranet-web 2> /dev/null || return 0
  crictl pods -q --state Ready --label app.kubernetes.io/name=traefik | xargs -r crictl rmp -f
}
check() { ! ss -Htlnp 'sport = :80' | grep -q '"traefik"'; }
# check: 0 if the harm is present, 1 if it is gone.
case ${1:-} in plant) plant ;; undo) undo ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
