# shellcheck shell=bash
# Makes a running host resemble a server as its vendor ships it, with Debian's packages. See lab/README.md.
flavor() { # HOST FLAVOR
  case ${2:-} in
    bare) ;;
    rhel)
      # Hosts share the machine's kernel, which the usual profiles of tuned would change.
      "$SELF" exec "$1" sh -ec 'mkdir -p /etc/tuned/lab /etc/tuned/profiles/lab; cd /etc/tuned
        printf "[sysctl]\nnet.ipv4.tcp_fastopen=3\n" | tee lab/tuned.conf > profiles/lab/tuned.conf
        systemctl mask -q tuned'
      "$SELF" install "$1" firewalld gawk tuned ;;
    ubuntu)
      "$SELF" exec "$1" grep -q trixie /etc/os-release || die "this flavor needs Debian 13: start $1 with CLUSTERPANEL_LAB_SUITE=trixie"
      "$SELF" install "$1" needrestart systemd-resolved
      "$SELF" install "$1" --from forky rust-coreutils sudo-rs ;;
    *) die "the flavors are bare, rhel and ubuntu, not '${2:-}'" ;;
  esac
  execute "$1" bash -ec "$(declare -f "become_$2"); become_$2 $(net).1"
}

# These run in the host, and get the address of the lab's bridge.
become_bare() {
  # Also the libraries, so that the panel's copies cannot use them. dpkg itself needs tar until its end.
  dpkg-query -W -f '${Package}\n' 'libcurl[0-9]*' 'libnftables*' 'libnftnl*' 'libnetfilter-conntrack*' 'libnl-*' 'libip6tc*' |
    xargs dpkg --purge --force-all conntrack curl ebtables ethtool ipset iptables ipvsadm nftables socat xz-utils zstd &> /dev/null
  rm /usr/bin/tar
  printf '%s\n' '[Unit]' Before=ssh.service\ kubelet.service '[Service]' Type=oneshot RemainAfterExit=yes \
    'ExecStart=/bin/ip route del default' '[Install]' WantedBy=multi-user.target > /etc/systemd/system/lab-isolated.service
  systemctl enable -q --now lab-isolated
}

become_rhel() {
  ln -sf bash /usr/bin/sh
  echo net.ipv4.ip_forward=0 >> /etc/sysctl.conf
  echo lab > /etc/tuned/active_profile
  echo manual > /etc/tuned/profile_mode
  systemctl unmask -q tuned
  systemctl enable -q --now firewalld tuned
}

become_ubuntu() {
  local program
  for program in /usr/lib/cargo/bin/coreutils/*; do
    case ${program##*/} in
      cp | mv | rm | hostname | kill | more | uptime) ;; # Ubuntu 26.04 keeps these of GNU, or has them from other packages.
      *) [ ! -e "/usr/bin/${program##*/}" ] || cp -s --remove-destination "$program" /usr/bin/ ;;
    esac
  done
  cp -s --remove-destination /usr/lib/cargo/bin/sudo /usr/bin/
  echo "\$nrconf{restart} = 'a';" > /etc/needrestart/conf.d/ubuntu.conf
  printf '[Resolve]\nDNS=%s\nLLMNR=no\nMulticastDNS=no\n' "$1" > /etc/systemd/resolved.conf
  systemctl restart systemd-resolved
}
