## Compares what the panel has set on the host with the host. Prints nothing for what is right.
. other-addresses.sh
. guards-function.sh
name=$(uname -n | tr '[:upper:]' '[:lower:]')
[ "$name" = @NODE@ ] || grep -qs hostname-override= /var/lib/kubelet/kubeadm-flags.env || echo "hostname $name"
settings='@SYSCTLS@'
for setting in $settings; do
  [ "$(cat "/proc/sys/$(echo "$setting" | tr . /)" 2> /dev/null)" != 1 ] || continue
  echo "sysctl $setting $(grep -lsE "^ *-?$setting *= *0" /etc/sysctl.conf /etc/sysctl.d/*.conf /run/sysctl.d/*.conf | head -n 1)"
done
if [ "$(sed 1d /proc/swaps)" ] && ! grep -qsE 'failSwapOn: *false|fail-swap-on=false' /var/lib/kubelet/config.yaml \
  /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet; then
  echo "swap on"
fi
## Pod networks of today add their own rules.
rules=$(timeout 5 iptables -w -S FORWARD 2> /dev/null)
case $rules in *clusterpanel* | *[Ff][Ll][Aa][Nn]* | *cali* | *@PODS@*) ;; "-P FORWARD DROP"*) echo "forward dropped" ;; esac
## Reads their files, because both programs are slow. An owner's rule for the pods' network counts, and so does accepting everything.
for firewall in $(firewalls | grep -x 'firewalld\|ufw'); do
  case $firewall in
    ufw) grep -rqsE '@PODS@|^DEFAULT_INPUT_POLICY="ACCEPT' /etc/ufw /etc/default/ufw ;;
    *) grep -qsE '@PODS@|^DefaultZone=trusted' /etc/firewalld/zones/*.xml /etc/firewalld/firewalld.conf ;;
  esac || echo "firewall $firewall"
done
