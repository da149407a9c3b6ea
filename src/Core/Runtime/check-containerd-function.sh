## "check_containerd" exits unless the containerd and runc in PATH run on this host and fit the cluster. Needs install-program-function.sh.
## $number is then containerd's version, such as 1006 for 1.6.
## Sets: $number
runs() { said=$(containerd --version 2>&1 && runc --version 2>&1); }
check_containerd() {
  if ! runs; then
    # Some packages contain the library one directory too deep.
    for l in @KUBE@/lib64/lib64/libseccomp.so.2 @KUBE@/lib64/libseccomp.so.2; do
      if [ -e "$l" ]; then
        install_program "$l" /usr/local/lib/clusterpanel/lib/
        keep /etc/ld.so.conf.d/clusterpanel.conf
        echo /usr/local/lib/clusterpanel/lib > /etc/ld.so.conf.d/clusterpanel.conf
        ldconfig
        break
      fi
    done
    runs || {
      echo "the package's containerd does not run on this host ($said):" \
        "install the library that it lacks, often libseccomp2 (libseccomp on RHEL), or a containerd of your own," \
        "or take a package with static builds of containerd and runc" >&2
      exit 1
    }
  fi
  # 1.6 is 1006.
  number=$(containerd --version | awk '{ sub(/^v/, "", $3); split($3, n, "."); print n[1] * 1000 + n[2]; exit }')
  if [ "${number:-0}" -gt 0 ] && { [ "$number" -lt @OLDEST@ ] || [ "$number" -gt @NEWEST@ ]; }; then
    echo "kubelet @VERSION@ cannot use the package's containerd $(containerd --version | awk '{ print $3; exit }'):" \
      "take a package with @USABLE@" >&2
    exit 1
  fi
  case "$(containerd --version)" in
    *" v1.3."* | *" 1.3."*)
      # The number of cgroup v2. Ubuntu's new coreutils do not know its name.
      if [ "$(stat -fc %t /sys/fs/cgroup)" = 63677270 ]; then
        echo "the package's containerd 1.3 needs cgroup v1:" \
          "boot the host with systemd.unified_cgroup_hierarchy=0, or use a package with a later version" >&2
        exit 1
      fi ;;
  esac
}
