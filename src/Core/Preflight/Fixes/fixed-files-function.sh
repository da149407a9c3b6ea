## "fixed_files CHECK" prints the files that the way back of that check's fixes overwrites or deletes.
fixed_files() {
  case $1 in
    hostname) echo /etc/hostname ;;
    dns)
      if [ -d /var/lib/clusterpanel/resolver ]; then echo /etc/resolv.conf
      else echo /etc/systemd/resolved.conf.d/zz-clusterpanel.conf; fi ;;
    pod-traffic) echo /etc/sysctl.d/zz-clusterpanel-*.conf ;;
    runtime | containerd) [ ! -d /etc/containerd/before-clusterpanel ] || echo /etc/containerd/config.toml ;;
  esac
}
