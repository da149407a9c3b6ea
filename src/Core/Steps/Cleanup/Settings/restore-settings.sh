## Gives the host its settings back: firewalls, /etc/hosts, swap, units, modules and sysctls. Then undoes the fixes of preflight.
## Reads: $before $work
. reload-firewalld-function.sh
. restart-runtime-function.sh
if grep -qs '^# clusterpanel begin' /etc/ufw/after.rules; then
  sed -i --follow-symlinks '/^# clusterpanel begin/,/^# clusterpanel end/d' /etc/ufw/after.rules
fi
our_ufw_rules | while read -r rule; do
  # shellcheck disable=SC2086 # the words of the rule
  ufw ${rule%allow *}delete allow ${rule#*allow } </dev/null || :
done
our_firewalld_zones | while read -r zone; do
  awk '
    /<rule[ >]/ { is_in_rule = 1 }
    !is_in_rule { if (!/<service name="clusterpanel"\/>/) print; next }
    { rule = rule $0 "\n" }
    /<\/rule>/ { if (rule !~ /"clusterpanel-members"/) printf "%s", rule; is_in_rule = 0; rule = "" }' "$zone" > "$work/zone"
  cat "$work/zone" > "$zone"
done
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
! grep -qs '^#clusterpanel# ' /etc/sysctl.conf || sed -i --follow-symlinks 's/^#clusterpanel# //' /etc/sysctl.conf
# An interrupted command can have left these files.
rm -f "$(readlink -f /etc/hosts).clusterpanel" "$(readlink -f /etc/fstab).clusterpanel"
systemctl daemon-reload
# A runtime that stays has the cluster's proxy and logins until it restarts. Docker's containers would stop.
for runtime in containerd docker; do
  is_kept "/etc/systemd/system/$runtime.service.d/clusterpanel-proxy.env" || [ -e "/var/lib/clusterpanel/$runtime-needs-restart" ] ||
    continue
  if systemctl is-active -q $runtime && { [ $runtime = containerd ] || [ -z "$(docker ps -q)" ]; }; then restart_runtime $runtime || :; fi
done
while read -r u; do systemctl unmask -q "$u" || :; done 2>/dev/null < "$before/masked-swap" || :
swaps_to_restore | while read -r s; do swapon "$s" || echo "swap $s could not be turned on" >&2; done
while read -r u; do systemctl enable -q "$u" || :; done 2>/dev/null < "$before/units" || :
. unload-modules.sh
# Twice, because the kernel accepts ICMP redirects again when forwarding ends.
for _ in 1 2; do sysctls_to_restore | while read -r sysctl value; do echo "$value" > "$sysctl" || :; done; done
if [ -e "$before/guards" ]; then
  sort -u "$before/guards" | @TURN_GUARDS_ON@
fi
. undo-fixes.sh
# The linker's cache contained the library of the container runtime.
ldconfig 2>/dev/null || :
systemctl reset-failed kubelet containerd docker clusterpanel-apilb clusterpanel-hosts clusterpanel-hosts.path 2>/dev/null || :
