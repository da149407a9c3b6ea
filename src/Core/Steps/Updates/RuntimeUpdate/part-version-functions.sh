## The three parts of a runtime. "program_of PART" is the one that knows the part's version, and the part's other files are beside it.
program_of() {
  case $1 in
    containerd) echo /usr/local/bin/containerd ;;
    runc) echo /usr/local/sbin/runc ;;
    ## Calico replaces most of the other plugins.
    cni-plugins) echo /opt/cni/bin/bridge ;;
  esac
}
version_of() { timeout 10 "$1" --version < /dev/null 2>&1 | head -n 1 | grep -o '[0-9]\+\.[0-9]\+\.[0-9]\+' | head -n 1; }
is_ours() { [ -e @MARK@ ] && grep -qsxF "$1" /var/lib/clusterpanel/before/kept && is_as_left "$1"; }
