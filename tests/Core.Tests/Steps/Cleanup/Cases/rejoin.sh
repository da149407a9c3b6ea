# shellcheck shell=bash
# A host that joins again loses only what makes it a node.
Rejoin_RuntimeAndOwnFiles_Stay() {
  join
  install_containerd
  own=(/etc/containerd/{config.toml,certs.d/registry/client.key} /var/lib/containerd/io.containerd.content.v1.content/blob
    /etc/kubernetes/{pki/oidc.key,manifests/own.yaml} /var/lib/kubelet/config.json)
  put "${own[@]}"
  echo '  name: etcd' > /etc/kubernetes/manifests/etcd.yaml.bak
  rejoin
  has "${own[@]}"
  gone /etc/kubernetes/manifests/etcd.yaml.bak
  run finish-rejoin.kept | grep -q '^aside .*/etcd.yaml.bak'
}

Rejoin_OtherCniConfigurations_AreHiddenFromPodsOnlyMeanwhile() {
  take_over
  put /etc/cni/net.d/{05-calico.conf,10-flannel.conflist,99-own.conf} /var/log/pods/kube-flannel_kube-flannel-ds-abcde_1/0.log
  rejoin
  has /etc/cni/net.d/05-calico.conf
  gone /etc/cni/net.d/{10-flannel.conflist,99-own.conf}
  run finish-rejoin.finish
  has /etc/cni/net.d/99-own.conf
}

Rejoin_FlagsOfKubelet_ComeBackUnlessTheyAreOursOrRejected() {
  take_over
  put /etc/systemd/system/kubelet.service.d/05-found.conf /usr/local/lib/clusterpanel/node-network
  echo 'Environment="KUBELET_EXTRA_ARGS=--v 2"' > /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
  echo 'KUBELET_KUBEADM_ARGS="--max-pods=200 --node-ip=10.0.0.9 --typo=1 --client-ca-file=/gone.crt --fail-swap-on"' \
    > /var/lib/kubelet/kubeadm-flags.env
  program kubelet '[ "$2" = --typo=1 ] || echo "open ${3#*=}: not a directory"; exit 1'
  program journalctl 'echo command failed: unable to load client CA file /gone.crt'
  rejoin
  has /etc/systemd/system/kubelet.service.d/05-found.conf
  rejoin
  run keep-kubelet-flags.keep
  echo 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11"' > /var/lib/kubelet/kubeadm-flags.env
  for _ in 1 2; do sh /usr/local/lib/clusterpanel/kubelet-flags; done
  diff /var/lib/kubelet/kubeadm-flags.env - <<< 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11 --max-pods=200 --fail-swap-on --v=2"'
  grep -q typo /var/lib/clusterpanel-kept/*/var/lib/kubelet-flags
}

# Without them, "apt autoremove" would delete the CNI plugins.
Rejoin_PackagesOfATakenOverNode_StayInstalledUntilItLeaves() {
  program dpkg 'if [ "$1" = -S ]; then echo "kubelet: /usr/bin/kubelet"; else echo "$*" > /tmp/dpkg; fi'
  take_over
  rejoin
  gone /tmp/dpkg
  clean
  grep -q -e '--remove.* kubelet' /tmp/dpkg
}

# This containerd does not work with a broken file, and is too new until it is installed again if /tmp/version says so.
heal() { # FILE…: those that are broken
  join
  install_containerd
  bundle=$(grep -om 1 '/var/lib/clusterpanel/package/[^ ]*[.]tar[.]gz' /test/heal-runtime.heal)
  put /tmp/bundle/etc/systemd/system/containerd.service /tmp/bundle/usr/local/bin/containerd "$bundle"
  tar -C /tmp/bundle -czf "$bundle" .
  mkdir /run/containerd
  needs perl -MIO::Socket::UNIX -e 'IO::Socket::UNIX->new(Local => "/run/containerd/containerd.sock") or die'
  program runc :
  program containerd '[ "$1" != --version ] ||
    { grep -q panel /usr/local/bin/containerd && cat /tmp/version || echo c c v1.4.3; } 2> /dev/null'
  program systemctl '[ "$1" != is-active ] || ! grep -rqs broken /etc/containerd /var/lib/containerd /usr/local/bin'
  program sleep :
  printf '%s\n' '# mine' 'SystemdCgroup = true' > /etc/containerd/config.toml
  for file; do echo broken >> "$file"; done
  rm /etc/kubernetes/kubelet.conf
  run heal-runtime.heal && systemctl is-active
}
settings=/etc/containerd/config.toml data=/var/lib/containerd/io.containerd.content.v1.content/blob

Heal_DamagedProgram_KeepsSettingsAndData() {
  heal /usr/local/bin/containerd
  has $settings $data
  gone /var/lib/clusterpanel-kept
}

Heal_DamagedSettings_SetsOnlyThemAside() {
  heal $settings
  has /var/lib/clusterpanel-kept/*$settings $data
}

Heal_DamagedData_SetsOnlyThatAside() {
  heal $data
  has $settings /var/lib/clusterpanel-kept/*$data
}

Heal_VersionIsTooNewForKubelet_IsReplacedWithoutItsData() {
  echo c c v2.1.0 > /tmp/version
  heal
  has $settings /var/lib/clusterpanel-kept/*$data
  [ "$(containerd --version)" = 'c c v1.4.3' ]
}

Heal_NewInstallationFailsToo_PutsEverythingBack() {
  not heal /usr/local/bin/another-cause
  has $settings $data
  [ -z "$(run finish-rejoin.kept)" ]
}

Clean_AfterAnInterruptedHealing_SetsTheSettingsAside() {
  join
  put /var/lib/clusterpanel/runtime-settings$settings
  clean
  has /var/lib/clusterpanel-kept/*/var/lib/runtime-settings$settings
}
