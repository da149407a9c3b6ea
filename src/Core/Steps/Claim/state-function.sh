## "state" prints the host's settings, one per line, so that two states can be compared. The list omits what changes by itself: counters,
## lifetimes, and built-in iptables chains that accept.
state() {
  systemctl list-unit-files --no-legend --no-pager 2>/dev/null | awk '$2 != "transient" { print "unit", $1, $2 }'
  systemctl list-units --type=service,socket,timer,swap --state=active --plain --no-legend --no-pager 2>/dev/null | awk '
    $1 !~ /^(clusterpanel-|user@|user-runtime-dir@|session-|systemd-hostnamed|systemd-timedated)/ { print "active", $1 }'
  ip -o link show | sed 's/^[0-9]*: \([^:@]*\).*/link \1/'
  ip -o addr show scope global | awk '{ print "address", $2, $4 }'
  for family in -4 -6; do
    ip "$family" route show | sed 's/ expires [^ ]*//; s/ pref [^ ]*//; s/ *$//' | grep -v '^fe80::' | sed "s/^/route $family /"
  done
  for n in /run/netns/*; do if [ -e "$n" ]; then echo "netns ${n##*/}"; fi; done
  awk '$2 !~ /^\/(proc|sys|dev)\// && $2 !~ /^\/run\/(user|credentials)/ { print "mount", $2, $3 }' /proc/mounts
  for save in iptables-legacy-save ip6tables-legacy-save iptables-nft-save ip6tables-nft-save iptables-save ip6tables-save; do
    if command -v "$save" >/dev/null 2>&1; then
      "$save" 2>/dev/null | awk -v save="$save" '
        /^\*/ { table = substr($0, 2); next }
        /^(#|COMMIT|$)/ || /^:[^ ]+ ACCEPT/ { next }
        { sub(/ *\[[0-9:]*\]$/, ""); print save, table, $0 }'
    fi
  done
  nft -s list ruleset 2>/dev/null | awk '
    /^table/ { table = $2 " " $3 }
    { gsub(/^[ \t]+|[ \t{]+$/, ""); if ($0 != "" && $0 != "}") print "nft", table ":", $0 }'
  # If the module is not loaded, ipvsadm would load it.
  if [ -e /proc/net/ip_vs ]; then ipvsadm -Sn 2>/dev/null | sed 's/^/ipvs /'; fi
  ss -ltn 2>/dev/null | awk 'NR > 1 { print "port", $4 }'
  tail -n +2 /proc/swaps | awk '{ print "swap", $1 }'
}
