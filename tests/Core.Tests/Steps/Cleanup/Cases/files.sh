# shellcheck shell=bash
# Cleaning deletes only what is known to be the panel's or Kubernetes'.
tree() { find /etc /opt /root /run /usr/local/{bin,lib} /var -xdev ! -name xtables.lock -printf '%M %p\n' -type f -exec cksum {} + | sort; }

Clean_UntouchedHost_HasExactlyItsPreviousFiles() {
  with_packet_tools
  put /root/.kube/config /etc/crictl.yaml /opt/cni/bin/own /var/lib/kubelet/{config.json,kubeadm-flags.env}
  tree > /tmp/before
  join
  install_containerd
  program kubectl 'echo completion'
  run kubectl.configure
  panel_writes /etc/crictl.yaml /opt/cni/bin/{bridge,portmap}
  put /opt/cni/bin/{portmap,calico} /etc/cni/net.d/{10-calico.conflist,calico-kubeconfig} /var/lib/calico/nodename \
    /var/lib/cni/results/k8s-pod-network-1-eth0 /var/log/pods/a_b_1/c/0.log /etc/kubernetes/clusterpanel/encryption.yaml \
    /var/lib/etcd-before-rebuild-20270101-000000/member/db /var/lib/kubelet/kubeadm-flags.env \
    /var/lib/kubelet/{cpu_manager,allocated_pods,dra_health,graceful_node_shutdown}_state
  # As after an interruption.
  run clean-host.reset
  run clean-host.undo
  clean
  tree | diff /tmp/before -
}

Clean_FilesOfTheOwner_StayAreNamedAndPurged() {
  join
  own=(/etc/kubernetes/{audit.yaml,pki/oidc.key} /var/lib/etcd/backup.db /var/lib/kubelet/{config.json,plugins/csi/state}
    /etc/cni/net.d/{99-own.conf,10-calico.conflist.bak} /opt/cni/bin/own /var/log/pods/notes)
  put "${own[@]}" /etc/kubernetes/manifests/own.yaml
  clean
  has "${own[@]}" /var/lib/clusterpanel-kept/*/etc/kubernetes/manifests/own.yaml
  grep -qx 'stays 4 /var/lib/etcd/backup.db' /tmp/kept
  grep -qx 'aside 4 /var/lib/clusterpanel-kept/.*/own.yaml' /tmp/kept

  sh /var/lib/clusterpanel-kept/purge
  gone /var/lib/clusterpanel-kept/2*
  has "${own[@]}"
  sh /var/lib/clusterpanel-kept/purge --all
  gone "${own[@]}" /var/lib/clusterpanel-kept
}

Purge_HostIsANodeAgain_LeavesKubernetesFoldersAlone() {
  join
  put /etc/kubernetes/pki/oidc.key
  clean
  files_of_master
  sh /var/lib/clusterpanel-kept/purge --all
  has /etc/kubernetes/pki/{oidc,ca}.key
}

Clean_PanelOnTheHost_KeepsItsDataAndSettings() {
  own=(/var/lib/clusterpanel/{clusterpanel.db,master.key,backups/1,packages/1} /etc/clusterpanel/{settings.json,tls.key})
  take_over
  put "${own[@]}" /etc/clusterpanel/{hosts,apilb.conf,ca.crt}
  clean
  has "${own[@]}"
  gone /var/lib/clusterpanel/{before,lease} /etc/clusterpanel/{hosts,apilb.conf,ca.crt}
  [ ! -s /tmp/kept ]
}

Clean_AnotherEtcd_KeepsItsData() {
  put /var/lib/etcd/default/member/wal/0.wal
  join
  put /var/lib/etcd/default/member/wal/1.wal
  run worker.reset
  has /var/lib/etcd/member/snap/db
  clean
  has /var/lib/etcd/default/member/wal/{0,1}.wal
  [ ! -s /tmp/kept ]
}

Clean_CniFolderIsALinkToThatOfTheDistribution_LosesOnlyWhatWasAdded() {
  put /srv/cni/bridge
  mkdir /opt/cni
  ln -s /srv/cni /opt/cni/bin
  join
  put /opt/cni/bin/calico
  clean
  [ "$(ls /opt/cni/bin)" = bridge ]
}

Clean_CniFolderWasLinkedAfterTheJoin_KeepsThePluginsOfTheDistribution() {
  join
  put /srv/cni/bridge
  mkdir /opt/cni
  ln -s /srv/cni /opt/cni/bin
  clean
  has /opt/cni/bin/bridge
}

Clean_OwnerHasInstalledOtherCniPlugins_TheyStay() {
  join
  panel_writes /opt/cni/bin/{bridge,portmap,ptp}
  put /opt/cni/bin/{bridge,portmap,tap}
  clean
  has /opt/cni/bin/{bridge,portmap,tap}
  gone /opt/cni/bin/ptp
}

Clean_AbandonedRebuildOfVersion10_NamesItsFilesAndDeletesTheKey() {
  join
  put /var/lib/clusterpanel-owner-files/{var/lib/kubelet/config.json,etc/kubernetes/clusterpanel/encryption.yaml}
  clean
  gone /var/lib/clusterpanel-owner-files
  [ "$(find "$(cut -d ' ' -f 3 /tmp/kept)" -type f -printf %f)" = config.json ]
}

Clean_OwnFileOnTheDataDisk_IsSetAsideOnThatDisk() {
  mkdir /data
  mount -t tmpfs disk /data
  program systemd-escape 'echo data'
  run claim-host.claim
  run data-directory.mount
  join
  put /var/lib/etcd/backup.db
  clean
  has /data/clusterpanel-kept/*/data/clusterpanel/etcd/backup.db
  gone /data/clusterpanel /var/lib/clusterpanel
  sh /var/lib/clusterpanel-kept/purge
  [ -z "$(ls -A /data)" ]
}

Release_EveryNameThatAScriptUses_IsDeleted() {
  join
  grep -ohE '/var/lib/clusterpanel/[a-z][a-z.-]*' --exclude '*.sh' -d skip /test/* | grep -v '[.]db$\|fixes\|data-dir' | xargs touch
  run clean-host.forget
  [ ! -e /var/lib/clusterpanel ] || not ls /var/lib/clusterpanel
}

FixForLeftovers_ClusterOfAnotherTool_KeepsTheOwnersFiles() {
  files_of_master
  put /etc/kubernetes/{pki/oidc.key,manifests/own.yaml} /etc/cni/net.d/10-flannel.conflist{,.bak}
  run leftovers-kubernetes
  has /etc/kubernetes/pki/oidc.key /etc/cni/net.d/10-flannel.conflist.bak /var/lib/clusterpanel-kept/*/etc/kubernetes/manifests/own.yaml
  gone /etc/kubernetes/pki/ca.key /etc/cni/net.d/10-flannel.conflist /var/lib/etcd/member /var/lib/clusterpanel
}
