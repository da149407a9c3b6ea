# shellcheck shell=bash
# What all cases use.
run() { sh "/test/$1"; } # STEP.COMMAND of the sample plan, or a name in ShellTexts
needs() { "$@" &> /dev/null || { echo "needs: $*" >&2; exit 99; }; }
put() { for file; do mkdir -p "${file%/*}"; echo mine >> "$file"; done; }
has() { for file; do grep -q mine "$file" || { echo "lost: $file" >&2; return 1; }; done; }
gone() { for file; do [ ! -e "$file" ] && [ ! -L "$file" ] || { echo "still there: $file" >&2; return 1; }; done; }
not() { if "$@"; then echo "succeeded: $*" >&2; return 1; fi; }
program() { printf '#!/bin/sh\n%s\n' "$2" > "/usr/local/sbin/$1"; chmod +x "/usr/local/sbin/$1"; }
bind_volume() { put /srv/pv/data; mkdir -p "$1"; mount --bind /srv/pv "$1"; }

# Reading empty tables starts hundreds of processes, so only the cases that ask for these programs have them.
mkdir /tmp/packet-tools
mv /usr/sbin/{ip*tables*-save,nft} /tmp/packet-tools 2> /dev/null || :
with_packet_tools() { cp -a /tmp/packet-tools/. /usr/sbin/; }

admin_conf() { # KEY
  printf '%s\n' clusters: '- cluster:' '    certificate-authority-data: Q0E=' '  name: kubernetes' users: '- name: kubernetes-admin' \
    '  user:' "    client-certificate-data: certificate-$1" "    client-key-data: key-$1" > /etc/kubernetes/admin.conf
}
files_of_master() {
  put /etc/kubernetes/{kubelet.conf,pki/ca.{crt,key},manifests/etcd.yaml} /var/lib/etcd/member/snap/db /var/lib/kubelet/pods/1/etc-hosts
  admin_conf 1
}
join() {
  run claim-host.claim
  files_of_master
  put /var/lib/clusterpanel/kubeadm/joined
}
take_over() {
  files_of_master
  run record-node.record-node
}
clean() {
  run clean-host.left > /dev/null
  run clean-host.reset
  run clean-host.undo
  diff <(echo clean) <(run clean-host.left)
  run clean-host.differences > /dev/null
  run clean-host.forget
  run clean-host.kept > /tmp/kept
  gone /etc/kubernetes/{admin.conf,pki/ca.key} /var/lib/etcd/member /var/lib/kubelet/pods/1
}
rejoin() {
  run reset-node.reset
  [ -z "$(run reset-node.leftover)" ]
  gone /var/lib/etcd/member
  run claim-host.claim
}
panel_writes() { # FILE…
  sh -ec '. /test/keep; keep "$@"; for f; do mkdir -p "${f%/*}"; echo panel > "$f"; done' sh "$@"
}
# Waits until the kernel's clock for files has moved on.
joined_long_ago() {
  touch /var/lib/clusterpanel/{before/done,kubeadm/joined}
  until touch /tmp/now && [ /tmp/now -nt /var/lib/clusterpanel/kubeadm/joined ]; do :; done
}
as_version_1_0() {
  rm -f /var/lib/clusterpanel/before/sums
  sed -i '/^# wrote /d' /var/lib/clusterpanel/fixes/* 2> /dev/null || :
  joined_long_ago
}
# It responds until it is disabled. /tmp/namespaces lists those of others, each of which has one object.
install_containerd() {
  put /var/lib/clusterpanel/installed/containerd /var/lib/containerd/io.containerd.content.v1.content/blob
  panel_writes /usr/local/bin/containerd /etc/containerd/config.toml /etc/systemd/system/containerd.service
  program systemctl 'case $* in disable*containerd) touch /tmp/stopped ;;
    is-active*containerd) [ ! -e /tmp/stopped ] ;; is-*) exit 3 ;; esac'
  program ctr 'echo HEADING; echo k8s.io; [ "$1" != namespaces ] || cat /tmp/namespaces 2> /dev/null; :'
}
