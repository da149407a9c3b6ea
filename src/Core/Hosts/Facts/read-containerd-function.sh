## "read_containerd" sets $version and $driver, the cgroup driver, and $unfit to what no cluster can use, or to nothing.
## $file is the file of the settings, or /dev/null. With whose=ours, a pending restart does not make containerd unfit.
## Reads: $whose
## Sets: $driver $file $unfit $version
read_containerd() {
  driver=cgroupfs unfit=
  # The third word, such as v1.7.24.
  version=$(containerd --version 2>/dev/null)
  version=${version#* * }
  version=${version%% *}
  version=${version#v}
  if [ ! -S /run/containerd/containerd.sock ] || ! systemctl is-active -q containerd; then unfit=stopped; return; fi
  read_containerd_settings
}
read_containerd_settings() {
  file=/etc/containerd/config.toml
  [ -e "$file" ] || file=/dev/null
  judged=$(containerd config dump 2>/dev/null | awk '
    # Up to 1.4, containerd does not print SystemdCgroup, so the file is read as well.
    FNR == 1 && NR > 1 && complete { exit }
    /SystemdCgroup/ { complete = 1 }
    { sub(/[=]/, " = ") }
    /^ *\[/ { table = $0 }
    # Of several runtimes, such as that of NVIDIA, the default one counts.
    $1 == "default_runtime_name" { name = $3; gsub(/["\047]/, "", name) }
    $1 == "systemd_cgroup" && $3 == "true" { found = 1 }
    $1 == "SystemdCgroup" && $3 == "true" { on[table] }
    $1 == "enable_selinux" && $3 == "true" { selinux = 1 }
    $1 == "disabled_plugins" && /cri/ { disabled = 1 }
    # The image verifiers of containerd 2 have a bin_dir of their own.
    table ~ /image-verifier/ { next }
    # The CNI plugins of the cluster are in /opt/cni/bin, which is the default. The package of Debian sets another directory.
    $1 ~ /^bin_dirs?$/ && index($0, "/") && $0 !~ "[\"\047]/opt/cni/bin/*[\"\047]" { elsewhere = 1 }
    END {
      if (!name) name = "runc"
      for (t in on) if (t !~ /[.]runtimes[.]/ || index(t, ".runtimes." name ".options]")) found = 1
      if (selinux) unfit = "with enable_selinux"
      if (elsewhere) unfit = "with another bin_dir"
      if (disabled) unfit = "without CRI"
      driver = "cgroupfs"
      if (found) driver = "systemd"
      print driver, unfit
    }' - "$file")
  driver=${judged%% *}
  unfit=${judged#* }
  # With this setting, SELinux denies the control plane access to files that kubeadm mounts.
  if [ "$unfit" = "with enable_selinux" ] && [ "$(getenforce 2>/dev/null)" != Enforcing ]; then unfit=; fi
  # Without a restart, kubelet would meet the old settings. A node that has joined works with them.
  if [ -z "$unfit" ] && [ "${whose:-}" != ours ] && [ ! -e /etc/kubernetes/kubelet.conf ] && has_new_settings; then
    unfit="not restarted since its settings changed"
  fi
}
. new-settings-function.sh
