# shellcheck shell=bash
# No deletion crosses a mount, follows a link out of its folder, or reads paths as lines.
Clean_BusyVolume_StopsAndNamesIt() {
  join
  bind_volume /var/lib/kubelet/plugins/pv
  # As kubeadm before 1.30, which ignores a failed unmount.
  program kubeadm 'rm -rf /var/lib/kubelet/*'
  exec 7< /var/lib/kubelet/plugins/pv/data

  not run clean-host.reset 2> /tmp/said

  has /srv/pv/data /etc/kubernetes/pki/ca.key
  grep -q /var/lib/kubelet/plugins/pv /tmp/said
  exec 7<&-
  clean
  has /srv/pv/data
}

Clean_VolumeWithABlankInItsPath_KeepsItsData() {
  join
  bind_volume '/var/lib/kubelet/plugins/vsphere/[store 1] pv'
  clean
  has /srv/pv/data
  gone /var/lib/kubelet
}

Clean_LineBreakInAName_DeletesNothingElse() {
  mkdir /var/lib/kubelet
  join
  put /srv/x $'/var/lib/kubelet/a\n/srv/x'
  clean
  has /srv/x
}

Clean_FoldersMovedToOtherDisks_KeepsTheLinkAndTheMount() {
  join
  mv /var/lib/kubelet /var/lib/etcd /srv/
  ln -s /srv/kubelet /var/lib/kubelet
  mkdir /var/lib/etcd
  mount --bind /srv/etcd /var/lib/etcd
  bind_volume /var/lib/kubelet/pods/1/volumes/pv
  clean
  has /srv/pv/data
  [ -L /var/lib/kubelet ]
  mountpoint -q /var/lib/etcd
}

# Every access to a FUSE mount whose server never reads waits, as with a hard NFS mount.
Clean_ServerOfAVolumeIsDead_DoesNotHang() {
  join
  needs test -c /dev/fuse
  exec 7<> /dev/fuse
  volume=/var/lib/kubelet/pods/1/volumes/nfs
  mkdir -p $volume
  needs mount -i -c -t fuse -o fd=7,rootmode=40000,user_id=0,group_id=0 dead $volume
  # The owner's own mount, which stays.
  mkdir /etc/kubernetes/backups
  mount -c --bind $volume /etc/kubernetes/backups
  clean
}

Release_MountInThePanelsFolder_KeepsItsData() {
  join
  bind_volume /var/lib/clusterpanel/snapshots/nas
  not run clean-host.forget
  has /srv/pv/data
}

EarlierPlan_VolumeOrLineBreak_IsNamedButNoSecret() {
  join
  mkdir -p /var/lib/kubelet/pods/1/volumes/kubernetes.io~secret/a
  mount -t tmpfs tmpfs /var/lib/kubelet/pods/1/volumes/kubernetes.io~secret/a
  [ -z "$(run leftovers-unsafe)" ]
  put $'/opt/cni/a\n/srv'
  [ "$(run leftovers-unsafe)" = /opt/cni/a ]
  bind_volume '/var/lib/kubelet/plugins/pv 1'
  [ "$(run leftovers-unsafe)" = '/var/lib/kubelet/plugins/pv 1' ]
}
