## "missing_tools" prints the programs that this host lacks. The panel installs its own in the folder $private.
## Sets: $private
private=/usr/local/lib/clusterpanel-tools
# Before Linux 4.18, NAT with nftables and with iptables exclude each other.
has_old_kernel() { case $(uname -r) in 3.* | 4.[0-9].* | 4.1[0-7].*) ;; *) return 1 ;; esac; }
missing_tools() {
  for name in @TOOLS@; do
    command -v "$name" > /dev/null || { [ "$name" = nft ] && has_old_kernel; } || echo "$name"
  done
}
