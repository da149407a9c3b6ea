@FUNCTIONS@
. reload-firewalld-function.sh
# The load balancer removes its rules and its route itself.
if [ -e /etc/systemd/system/clusterpanel-apilb.service ]; then
  systemctl disable -q --now clusterpanel-apilb.service || :
  /usr/local/lib/clusterpanel/apilb clean || :
fi
if [ -e /etc/systemd/system/clusterpanel-hosts.path ]; then
  systemctl disable -q --now clusterpanel-hosts.path clusterpanel-hosts.service || :
fi
for t in $trees; do new_in "$t" detach; done
. unmount-data-function.sh
if [ -e /etc/systemd/system/clusterpanel-data.service ]; then systemctl disable -q --now clusterpanel-data || :; fi
unmount_data containerd docker kubelet etcd
for n in /run/netns/cni-*; do
  if [ -e "$n" ] && ! was "netns ${n##*/}"; then ip netns delete "${n##*/}" || :; fi
done
our_links | while read -r l; do ip link delete "$l" 2>/dev/null || :; done
our_routes | while read -r r; do echo "$r" | xargs ip route del || :; done
lost_routes | while read -r r; do echo "$r" | xargs ip route add || :; done
our_addresses | while read -r device address; do ip addr del "$address" dev "$device" || :; done
for tool in $tools; do
  for table in filter nat mangle raw; do
    our_rules "$tool" "$table" > "$work/rules"
    if [ -s "$work/rules" ]; then
      { echo "*$table"; cat "$work/rules"; echo COMMIT; } | "$tool-restore" --noflush ||
        echo "$tool could not remove rules of table $table" >&2
    fi
  done
done
. remove-nft-rules.sh
our_services | while read -r protocol service; do ipvsadm -D "$protocol" "$service" || :; done
our_sets | while read -r s; do ipset destroy "$s" || :; done
our_ufw_rules | while read -r rule; do
  # shellcheck disable=SC2086 # the words of the rule
  ufw ${rule%allow *}delete allow ${rule#*allow } </dev/null || :
done
our_firewalld_zones | while read -r zone; do
  grep -v '<service name="clusterpanel"/>' "$zone" > "$work/zone" || :
  cat "$work/zone" > "$zone"
done
for t in $trees; do new_in "$t" delete; done
# Programs such as containerd restrict the access to their directories.
while read -r mode owner t; do
  chmod "$mode" "$t" || :
  chown "$owner" "$t" || :
done < "$before/modes" 2>/dev/null || :
. remove-master-files.sh
. remove-system-packages.sh
. restore-files.sh
if [ -e "$before/made" ]; then
  sort -ru "$before/made" | while read -r d; do rmdir "$d" 2>/dev/null || :; done
fi
if grep -q /etc/firewalld/ "$before/kept" 2>/dev/null && systemctl is-active -q firewalld; then reload_firewalld || :; fi
if grep -qs /etc/NetworkManager/ "$before/kept" && systemctl is-active -q NetworkManager; then systemctl reload NetworkManager || :; fi
# The panel's lines in files that others edit as well.
if grep -q -e '^# clusterpanel begin' -e '^# clusterpanel end' -e '^#clusterpanel# ' /etc/hosts; then
  @OTHER_HOSTS@ > "$work/hosts"
  give_back /etc/hosts "$work/hosts" hosts
  [ -e "$before/hosts" ] || [ -s /etc/hosts ] || rm -f "$(readlink -f /etc/hosts)"
fi
if grep -q '^#clusterpanel# ' /etc/fstab 2>/dev/null; then
  sed 's/^#clusterpanel# //' /etc/fstab > "$work/fstab"
  give_back /etc/fstab "$work/fstab" fstab
fi
# An interrupted command can have left these files.
rm -f "$(readlink -f /etc/hosts).clusterpanel" "$(readlink -f /etc/fstab).clusterpanel"
systemctl daemon-reload
# A runtime that stays has the cluster's proxy until it restarts. Docker's containers would stop.
if grep -qs clusterpanel-proxy "$before/kept" && systemctl is-active -q @RUNTIME@; then
  if ! systemctl is-active -q docker || [ -z "$(docker ps -q)" ]; then systemctl restart @RUNTIME@ || :; fi
fi
while read -r u; do systemctl unmask -q "$u" || :; done 2>/dev/null < "$before/masked-swap" || :
tail -n +2 "$before/swaps" 2>/dev/null | while read -r s _; do
  if ! grep -q "^${s}[[:space:]]" /proc/swaps; then swapon "$s" || echo "swap $s could not be turned on" >&2; fi
done
while read -r u; do systemctl enable -q "$u" || :; done 2>/dev/null < "$before/units" || :
. unload-modules.sh
while IFS= read -r line; do
  k=/proc/sys/$(echo "${line%% = *}" | tr . /)
  if [ -e "$k" ] && [ "$(cat "$k")" != "${line#* = }" ]; then echo "${line#* = }" > "$k" || :; fi
done < "$before/sysctl" || :
if [ -e "$before/guards" ]; then
  sort -u "$before/guards" | @TURN_GUARDS_ON@
fi
. undo-fixes.sh
# The linker's cache contained the library of the container runtime.
ldconfig 2>/dev/null || :
systemctl reset-failed kubelet @RUNTIME@ clusterpanel-apilb.service clusterpanel-hosts.service clusterpanel-hosts.path 2>/dev/null || :
