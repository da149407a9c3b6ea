set -u
. environment.sh
@FUNCTIONS@
left() {
  for f in /var/lib/clusterpanel/fixes/*; do
    if [ -f "$f" ]; then echo "fix of the preflight check ${f##*/}"; fi
  done
  for u in kubelet clusterpanel-apilb.service clusterpanel-hosts.path; do
    if systemctl is-active -q "$u"; then echo "unit $u runs"; fi
  done
  if [ -e @MARK@ ] && systemctl is-active -q @RUNTIME@; then echo "unit @RUNTIME@ runs"; fi
  for p in kubelet kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do
    if pgrep -x "$(echo "$p" | cut -c 1-15)" >/dev/null; then echo "process $p runs"; fi
  done
  for t in $trees; do new_in "$t" mounts_at; done | sed 's/^/mount /'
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
  our_firewalld_zones | sed 's/$/ has the ports of the cluster/'
  our_services | wc -l | sed '/^0$/d; s/^/IPVS: services /'
  for t in $trees; do
    new_in "$t" echo | head -n 5
  done
  if [ -e "$before/kept" ]; then
    while read -r f; do
      if [ -L "$before/files$f" ]; then
        [ "$(readlink "$f")" = "$(readlink "$before/files$f")" ] || echo "$f differs from the original"
      elif [ -e "$before/files$f" ]; then
        cmp -s "$f" "$before/files$f" || echo "$f differs from the original"
      elif { [ -e "$f" ] || [ -L "$f" ]; } && ! was_there "$f"; then
        echo "$f"
      fi
    done < "$before/kept"
  fi
  if grep -q -e '^# clusterpanel begin' -e '^# clusterpanel end' -e '^#clusterpanel# ' /etc/hosts; then echo "lines in /etc/hosts"; fi
  if grep -q '^#clusterpanel# ' /etc/fstab 2>/dev/null; then echo "lines in /etc/fstab"; fi
  tail -n +2 "$before/swaps" 2>/dev/null | while read -r s _; do
    if ! grep -q "^${s}[[:space:]]" /proc/swaps; then echo "swap $s is off"; fi
  done
  while read -r u; do [ "$(systemctl is-enabled "$u")" != masked ] || echo "unit $u is masked"; done < "$before/masked-swap"
  # An active one also counts as enabled at boot, because the record can contain both, from different deployments.
  guards | sed 'p; s/$/ at boot/' | sort -u > "$work/guards"
  sort -u "$before/guards" | comm -23 - "$work/guards" | sed 's/$/ is off/'
  while read -r u; do systemctl is-enabled -q "$u" || echo "unit $u is not enabled"; done < "$before/units"
  while IFS= read -r line; do
    k=/proc/sys/$(echo "${line%% = *}" | tr . /)
    if [ -e "$k" ] && [ "$(cat "$k")" != "${line#* = }" ]; then echo "${line%% = *} is $(cat "$k"), it was ${line#* = }"; fi
  done < "$before/sysctl"
}
left 2>/dev/null > "$work/left"
if [ -s "$work/left" ]; then cat "$work/left"; else echo clean; fi
