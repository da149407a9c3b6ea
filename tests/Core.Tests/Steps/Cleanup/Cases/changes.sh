# shellcheck shell=bash
# Cleaning undoes only what is still as the panel left it.
add_login() { printf '%s\n' '- name: mine' '  user:' '    client-key-data: mine' >> /root/.kube/config; }
fix() { nameserver=192.0.2.53 run "preflight.$1" <<< "$(cat "/test/fix-$2-undo")"; }

Kubeconfig_LoginOfAnotherCluster_OutlastsARenewalAndTheCleaning() {
  join
  program kubectl 'echo completion'
  run kubectl.configure
  add_login
  admin_conf 2
  [ "$(run kubectl.configured)" != right ]
  run kubectl.configure
  has /root/.kube/config
  [ "$(run kubectl.configured)" = right ]
  grep -q key-2 /root/.kube/config
  clean
  has /root/.kube/config
  not grep 'key-[12]' /root/.kube/config
}

Kubeconfig_OfATakenOverMaster_LosesOnlyThisClustersKey() {
  files_of_master
  install -D /etc/kubernetes/admin.conf /root/.kube/config
  take_over
  add_login
  clean
  has /root/.kube/config
  not grep key-1 /root/.kube/config
}

edited_files_stay() { # COMMAND…
  echo original > /etc/crictl.yaml
  fix dns nameserver
  fix hostname hostname
  join
  install_containerd
  panel_writes /etc/crictl.yaml /etc/sysctl.d/zz-clusterpanel.conf
  "$@"
  printf '%s\n' '# clusterpanel begin' 'auth = "password"' '# clusterpanel end' >> /etc/containerd/config.toml
  own=(/etc/{crictl.yaml,resolv.conf,hostname} /etc/containerd/{config.toml,certs.d/registry/client.key})
  put "${own[@]}" /etc/systemd/system/containerd.service
  # As after "cp -p".
  touch -d 2020-01-01 "${own[@]}"
  echo "auth = 'password' # without the marks" >> /etc/containerd/config.toml
  clean
  has "${own[@]}" /var/lib/clusterpanel-kept/*/etc/systemd/system/containerd.service
  grep -q original /var/lib/clusterpanel-kept/*/etc/crictl.yaml
  not grep -r password /etc/containerd
  gone /etc/sysctl.d/zz-clusterpanel.conf /usr/local/bin/containerd /var/lib/containerd
}
Clean_EditedFilesAndFixes_Stay() { edited_files_stay :; }
Clean_EditedFilesAndFixesOfAnEarlierPanel_Stay() { edited_files_stay as_version_1_0; }

Clean_UnchangedFixes_AreUndone() {
  echo 'nameserver 127.0.0.1' > /etc/resolv.conf
  fix dns nameserver
  fix hostname hostname
  join
  joined_long_ago
  clean
  [ "$(cat /etc/hostname /etc/resolv.conf)" = $'localhost\nnameserver 127.0.0.1' ]
}

Clean_Sysctls_GoBackUnlessTheOwnerHasSetThem() {
  keys=(/proc/sys/net/ipv4/{ip_forward,conf/all/{arp_announce,route_localnet}})
  echo 0 | tee "${keys[@]}"
  echo net.ipv4.ip_forward=0 > /etc/sysctl.conf
  program sysctl :
  join
  joined_long_ago
  run kernel-settings.apply-settings
  echo 1 | tee "${keys[@]}"
  echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/90-vpn.conf
  clean
  [ "$(cat "${keys[@]}" | xargs)" = '1 1 0' ]
}

Clean_SysctlConfAgainstForwarding_GetsItsLinesBackAndKeepsLaterOnes() {
  printf '%s\n' 'net.ipv4.ip_forward=0' 'vm.swappiness = 0' ' -net/bridge/bridge-nf-call-iptables = 0' | tee /tmp/own > /etc/sysctl.conf
  program sysctl :
  join
  run kernel-settings.apply-settings
  [ "$(grep -v '^#' /etc/sysctl.conf)" = 'vm.swappiness = 0' ]
  echo 'vm.max_map_count = 262144' | tee -a /tmp/own >> /etc/sysctl.conf
  clean
  cmp /tmp/own /etc/sysctl.conf
}

Clean_FirewalldRewritesPoliciesOfADeletedService_LeavesNone() {
  program firewall-cmd 'echo --get-policies'
  program systemctl 'case $* in is-*firewalld) ;; is-*) exit 3 ;; esac'
  join
  printf '0123456789abcdef\n10.0.0.11\n' | run firewall.open-firewall
  policy=/etc/firewalld/policies/clusterpanel-in.xml
  ls $policy
  program rm "case \$* in */services/clusterpanel.xml) [ ! -e $policy ] || echo >> $policy ;; esac; exec /bin/rm \"\$@\""
  clean
  gone $policy
}

DataDirectory_WithSelinux_LabelsItsFoldersOnceTheyAreMounted() {
  program restorecon 'mountpoint -q "$1" && echo "$1" >> /tmp/labeled'
  mkdir -p /data
  run claim-host.claim
  run data-directory.mount
  grep -x /var/lib/kubelet /tmp/labeled
}

runtime_stays() {
  has /var/lib/containerd/io.containerd.content.v1.content/blob
  ls /usr/local/bin/containerd /etc/containerd/config.toml /etc/systemd/system/containerd.service
  gone /tmp/stopped
}
Clean_OthersHaveDataInContainerd_ItStays() {
  join
  install_containerd
  echo buildkit > /tmp/namespaces
  clean
  runtime_stays
  grep -q '^runtime .*containerd' /tmp/kept
}

FixForLeftovers_DockerWasInstalledLater_KeepsItsContainerd() {
  join
  install_containerd
  program dockerd :
  echo 'panel cluster' > /var/lib/clusterpanel/lease
  run leftovers-of-a-panel
  runtime_stays
  gone /var/lib/clusterpanel /etc/kubernetes
}

Clean_RuntimeDoesNotRespond_SetsItsDataAside() {
  join
  install_containerd
  touch /tmp/stopped
  clean
  has /var/lib/clusterpanel-kept/*/var/lib/containerd/io.containerd.content.v1.content/blob
}

Clean_PanelsDocker_StaysOnlyForContainersVolumesOrImagesOfOthers() {
  join
  echo k8s.gcr.io/pause:3.1 > /var/lib/clusterpanel/before/imported
  program systemctl :
  for own in 'ps\ -aq) echo 1' 'volume*) echo data' 'images*) echo "built <none>"' ''; do
    put /var/lib/clusterpanel/installed/docker
    program docker "case \$* in ${own:-none)} ;; images*) echo 'k8s.gcr.io/pause <none>'; echo nginx sha256:1 ;; esac"
    run docker.reset
    if [ "$own" ]; then gone /var/lib/clusterpanel/installed/docker; else has /var/lib/clusterpanel/installed/docker; fi
  done
}

Clean_RepeatedAfterTheOwnersContainerdIsBack_LeavesThatAlone() {
  put /var/lib/containerd.before-clusterpanel/io.containerd.own /etc/containerd.before-clusterpanel/config.toml
  install -D /test/set-containerd-aside-undo /var/lib/clusterpanel/fixes/runtime
  join
  install_containerd
  run clean-host.reset
  run clean-host.undo
  rm /tmp/stopped
  clean
  has /var/lib/containerd/io.containerd.own /etc/containerd/config.toml
  gone /tmp/stopped
}

Clean_OwnersContainerd_LosesOnlyImagesOfPackagesAndRegistries() {
  join
  echo old:1 > /var/lib/clusterpanel/before/images
  echo packaged:1 > /var/lib/clusterpanel/before/imported
  printf '%s type %s\n' REF DIGEST old:1 a packaged:1 b sha256:b b pulled:1 c pulled@sha256:c c built:1 d sha256:d d > /tmp/images
  program ctr 'case $4 in ls) [ $# != 4 ] || cat /tmp/images ;; rm) echo "$5" >> /tmp/removed ;; esac'
  clean
  [ "$(sort /tmp/removed | xargs)" = 'packaged:1 pulled:1 pulled@sha256:c sha256:b' ]
}
