. keep-function.sh
keep /etc/modules-load.d/clusterpanel.conf /etc/sysctl.d/zz-clusterpanel.conf /etc/sysctl.d/99-clusterpanel.conf
printf '%s\n' @MODULES@ > /etc/modules-load.d/clusterpanel.conf
for m in @MODULES@; do
  modprobe "$m" || echo "module $m cannot be loaded; it may be built in" >&2
done
# At boot, the last file counts, and the owner's can be 99-sysctl.conf.
cat > /etc/sysctl.d/zz-clusterpanel.conf <<'SYSCTL'
@VALUES@
SYSCTL
# Only the kernel of RHEL 7 has this setting. Without it, volumes stay busy and their pods Terminating. Docker sets it, containerd does not.
[ ! -e /proc/sys/fs/may_detach_mounts ] || echo 'fs.may_detach_mounts = 1' >> /etc/sysctl.d/zz-clusterpanel.conf
# For 120 s, the kernel remembers which pod has not answered a connection to a Service, and sends new ones from the same port there too.
# So requests would fail long after a dead node's pods have left their Services. The owner's own value stays.
case $(cat /proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent 2>/dev/null) in
  120 | 10) echo 'net.netfilter.nf_conntrack_tcp_timeout_syn_sent = 10' >> /etc/sysctl.d/zz-clusterpanel.conf ;;
esac
# Its name in earlier versions of the panel.
rm -f /etc/sysctl.d/99-clusterpanel.conf
# Records that earlier versions of the panel created do not contain these settings.
record=/var/lib/clusterpanel/before/sysctl
for k in net.ipv4.conf.all.rp_filter fs.may_detach_mounts net.netfilter.nf_conntrack_tcp_timeout_syn_sent; do
  p=/proc/sys/$(echo "$k" | tr . /)
  if [ -e "$record" ] && [ -e "$p" ] && ! grep -qF "$k = " "$record"; then echo "$k = $(cat "$p")" >> "$record"; fi
done
. against-forwarding.sh
if has_lines_against_forwarding; then
  # Cleaning must not take this edit for a newer decision of the owner.
  [ "$(find -H /etc/sysctl.conf -cnewer ${record%/*}/done 2> /dev/null)" ] || cksum < /etc/sysctl.conf > /var/lib/clusterpanel/sysctl-conf
  sed -Ei --follow-symlinks "s/$against_forwarding/#clusterpanel# &/" /etc/sysctl.conf
fi
sysctl -q -p /etc/sysctl.d/zz-clusterpanel.conf
# NetworkManager can remove the routes of a pod network. "+=" keeps the devices that the owner has excluded.
if [ -d /etc/NetworkManager/conf.d ]; then
  keep /etc/NetworkManager/conf.d/zz-clusterpanel.conf
  cat > /etc/NetworkManager/conf.d/zz-clusterpanel.conf <<'CONF'
[keyfile]
unmanaged-devices+=interface-name:cali*,interface-name:tunl0,interface-name:*.calico,interface-name:*.cali,interface-name:flannel*
CONF
  ! systemctl is-active -q NetworkManager || systemctl reload NetworkManager || echo "NetworkManager reads the file at its next start" >&2
fi
