@CHECK_VALUES@
[ "$(cat /proc/sys/fs/may_detach_mounts 2>/dev/null)" != 0 ] || { echo "fs.may_detach_mounts is not 1"; exit 0; }
[ "$(cat /proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent 2>/dev/null)" != 120 ] ||
  { echo "net.netfilter.nf_conntrack_tcp_timeout_syn_sent is not 10"; exit 0; }
. against-forwarding.sh
! has_lines_against_forwarding || { echo "/etc/sysctl.conf would cut pods off"; exit 0; }
set -- /etc/modules-load.d/clusterpanel.conf /etc/sysctl.d/zz-clusterpanel.conf
[ ! -d /etc/NetworkManager/conf.d ] || set -- "$@" /etc/NetworkManager/conf.d/zz-clusterpanel.conf
for f in "$@"; do
  [ -s "$f" ] || { echo "$f is missing"; exit 0; }
done
echo right
