. container-functions.sh
. stop-container-function.sh
. within-function.sh
. move-manifests-function.sh
@KEEP_ETCD@
require_room
data=/var/lib/etcd
move_manifests /etc/kubernetes/manifests "$aside"
# Without its etcd, an API server would take a minute to end by itself. etcd locks its database while it runs.
has_stopped() {
  left=$(for part in $parts; do running "$part"; done) || :
  for container in $left; do stop_container 2 "$container" 2> /dev/null || :; done
  [ -z "$left" ] && { [ ! -e "$data/member/snap/db" ] || flock -n "$data/member/snap/db" true; }
}
# kubelet starts a container again until it has noticed that the manifest is gone.
stays_stopped() { has_stopped && sleep 2 && has_stopped; }
within 120 stays_stopped || {
  move_manifests "$aside" /etc/kubernetes/manifests
  echo "the control plane does not stop: look for a copy of a manifest in /etc/kubernetes/manifests" >&2
  exit 1
}
keep_etcd
