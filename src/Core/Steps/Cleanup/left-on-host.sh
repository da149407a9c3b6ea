## Reads: $tools $work
set -u
. environment.sh
. cleaning-functions.sh
. known-paths-functions.sh
. node-files-function.sh
@NETWORK_FUNCTIONS@
. recorded-files-functions.sh
. settings-functions.sh
left() {
  for f in /var/lib/clusterpanel/fixes/*; do
    if [ -f "$f" ]; then echo "fix of the preflight check ${f##*/}"; fi
  done
  for u in kubelet clusterpanel-apilb.service clusterpanel-floating-ip.service clusterpanel-gateway-ip.service clusterpanel-hosts.path; do
    if systemctl is-active -q "$u"; then echo "unit $u runs"; fi
  done
  for u in containerd docker; do
    if [ -e /var/lib/clusterpanel/installed/$u ] && systemctl is-active -q $u; then echo "unit $u runs"; fi
  done
  for p in kubelet kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do
    if pgrep -x "$(echo "$p" | cut -c 1-15)" >/dev/null; then echo "process $p runs"; fi
  done
  { mounts_at /var/lib/kubelet/pods/; mounts_at /var/lib/kubelet/plugins/; } | sed 's/^/mount /'
  our_links | sed 's/^/interface /'
  our_routes | sed 's/^/route /'
  our_addresses | sed 's/^/address /'
  for tool in $tools; do
    for table in filter nat mangle raw; do
      n=$(our_rules "$tool" "$table" | wc -l)
      if [ "$n" -gt 0 ]; then echo "$tool: $n rules and chains of the cluster in table $table"; fi
    done
  done
  our_nft_rules | grep -c '^delete' | sed '/^0$/d; s/.*/nftables: & rules and chains of the cluster/'
  our_chains | sed 's/^/nftables: chain /'
  our_tables | sed 's/^/nftables: table /'
  our_sets | sed 's/^/ipset /'
  our_ufw_rules | sed 's/^/ufw: /'
  grep -ls '^# clusterpanel begin' /etc/ufw/after.rules | sed 's/^/lines in /'
  our_firewalld_zones | sed 's/$/ has the ports of the cluster/'
  our_services | wc -l | sed '/^0$/d; s/^/IPVS: services /'
  for f in $(node_files); do is_kept "$f" || echo "$f"; done
  for paths in node_paths pod_network_paths lasting_paths; do $paths echo | sed -n 1,10p; done
  listed kept | while IFS= read -r f; do
    if is_original "$f" || has_lost_original "$f" || is_needed_by_others "$f" || ! is_ours "$f"; then continue; fi
    if has_original "$f"; then echo "$f differs from the original"; else echo "$f"; fi
  done
  if grep -q -e '^# clusterpanel begin' -e '^# clusterpanel end' -e '^#clusterpanel# ' /etc/hosts; then echo "lines in /etc/hosts"; fi
  grep -ls '^#clusterpanel# ' /etc/fstab /etc/sysctl.conf | sed 's/^/lines in /'
  swaps_to_restore | sed 's/.*/swap & is off/'
  while read -r u; do [ "$(systemctl is-enabled "$u")" != masked ] || echo "unit $u is masked"; done < "$before/masked-swap"
  # An active one also counts as enabled at boot, because the record can contain both, from different deployments.
  guards | sed 'p; s/$/ at boot/' | sort -u > "$work/guards"
  sort -u "$before/guards" | comm -23 - "$work/guards" | sed 's/$/ is off/'
  while read -r u; do [ "$(systemctl is-enabled "$u")" != disabled ] || echo "unit $u is not enabled"; done < "$before/units"
  sysctls_to_restore | sed 's/ / is not /'
}
left 2>/dev/null > "$work/left"
if [ -s "$work/left" ]; then cat "$work/left"; else echo clean; fi
