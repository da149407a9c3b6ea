#!/bin/bash
# Source: https://github.com/kubernetes/kubernetes/issues/73779 (also #94065, kubernetes/kubeadm#907, kubernetes-sigs/kubespray#4412; there,
#   mostly an upgrade has left them out)
# Symptom: the two bindings are gone by which a new node reads kubeadm's and kubelet's configuration. All works, but no node can join any
#   more.
# Right: a finding or a note, and Repair creates them. At least, a join creates them, and Rebuild or Replace removes no node that could not
#   return.
set -eu
[ -e /etc/.lab-first-boot ] || { echo "only for lab hosts" >&2; exit 3; }
S=/root/join-permissions-gone; mkdir -p "$S"
bindings='kubeadm:nodes-kubeadm-config kubeadm:kubelet-config'
k() { timeout 7 kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system "$@"; }
plant() {
  for name in $bindings; do
    k get rolebinding "$name" -o yaml > "$S/new"
    grep -vE '^  (uid|resourceVersion|creationTimestamp):' "$S/new" > "$S/$name.yaml"
    k delete rolebinding "$name"
  done
}
# The requests of kubeadm join, with the groups of its token.
check() {
  for name in kubeadm-config kubelet-config; do
    said=$(k get configmap $name -o name --as system:bootstrap:badday --as-group system:bootstrappers \
      --as-group system:bootstrappers:kubeadm:default-node-token 2>&1) && continue
    echo "$said"
    case $said in *Forbidden* | *NotFound*) return 0 ;; *) return 2 ;; esac
  done
  echo "a new node can read its configuration"; return 1
}
undo() {
  for name in $bindings; do
    [ ! -s "$S/$name.yaml" ] || [ "$(k get rolebinding "$name" --ignore-not-found -o name)" ] || k create -f "$S/$name.yaml"
  done
}
# check: 0 if the harm is present, 1 if it is gone, 2 if it cannot tell.
case ${1:-} in plant) plant ;; undo) undo; rm -rf "$S" ;; check) set +e; check ;; *) echo "plant, check or undo" >&2; exit 2 ;; esac
