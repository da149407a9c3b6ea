## Needs delete-functions.sh.
before=/var/lib/clusterpanel/before
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trees='@TREES@'
@RUNTIME_TREES@
# Records of earlier versions of the panel do not list the contents of these directories.
for t in @LINKED_TREES@; do
  if [ -L "$t" ] && grep -q " $t\$" "$before/modes" 2>/dev/null; then trees="$trees $t"; fi
done
tools=
for t in iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do
  if command -v "$t-save" >/dev/null 2>&1; then tools="$tools $t"; fi
done
[ -n "$tools" ] || ! command -v iptables-save >/dev/null 2>&1 || tools='iptables ip6tables'
. guards-function.sh
was() { grep -qxF -- "$1" "$before/state" 2>/dev/null; }
# True if the file was copied before its first change. Only the host has the copies of programs.
was_there() { grep -qxF -- "$1" "$before/copied" 2>/dev/null; }
existed() { grep -qsxF -- "$1" "$before/trees"; }
each_new() {
  if is_mount "$2" && existed "$2"; then return; fi
  if ! existed "$2"; then "$1" "$2"
  # Directories that already existed next to etcd's data belong to another etcd, which still writes to them.
  elif [ "${2%/*}" != /var/lib/etcd ] && [ ! -L "$2" ]; then each_in "$2" each_new "$1"; fi
}
# "new_in FOLDER COMMAND" runs the command with what is new in a folder, or with the folder if all of it is new. A mount or link stays.
new_in() {
  [ -e "$1" ] || return 0
  if [ "$1" = /etc/clusterpanel ] && [ -e "$1/settings.json" ]; then
    # A panel on this host has its settings and their secrets there, and may have been installed after the host joined.
    for own in hosts apilb.conf ca.crt accept-ipip; do
      for name in "$1/$own" "$1/$own.new"; do [ ! -e "$name" ] || each_new "$2" "$name"; done
    done
  elif existed "$1" || is_mount "$1"; then each_in "$1" each_new "$2"
  # Nobody knows what the target of a newer link had before.
  elif [ ! -L "$1" ]; then "$2" "$1"; fi
}
## Interfaces that pod networks and kube-proxy create. Those of pods (veth…) disappear with the pods, and other containers can have the same
## names.
our_links() {
  ip -o link show | sed 's/^[0-9]*: \([^:@]*\).*/\1/' |
    grep -E -e '^(cni[0-9]*|flannel[.].*|flannel-.*|cali[0-9a-f]+|tunl0|vxlan[.]calico|vxlan-v6[.]calico|wireguard[.]cali)$' \
      -e '^(kube-ipvs0|kube-bridge|kube-dummy-if|nodelocaldns|cilium_.*)$' |
    while read -r l; do was "link $l" || echo "$l"; done
}
our_routes() {
  { ip route show root @PODS@; ip route show @VIP@; ip route show @SERVICES@; } 2>/dev/null | sed 's/ *$//' |
    while read -r r; do was "route -4 $r" || echo "$r"; done
}
# Routes to the virtual IP that the load balancer's route has replaced.
lost_routes() {
  [ -n "$(ip route show @VIP@ 2>/dev/null)" ] || sed -n 's/^route -4 //p' "$before/state" 2>/dev/null | awk '$1 == "@VIP@"'
}
our_addresses() {
  ip -o -4 addr show to @PODS@ | awk '{ print $2, $4 }' | while read -r a; do was "address $a" || echo "$a"; done
}
# Prints input for iptables-restore --noflush: rules of other chains that lead to the cluster's chains, then these chains. Of chains that
# existed before the deployment (kubeadm reset leaves some), it prints only the new rules.
our_rules() {
  { sed -n "s/^$1-save $2 /was /p" "$before/state" 2>/dev/null; "$1-save" -t "$2" 2>/dev/null; } | awk '
    /^was / { was[substr($0, 5)] = 1; next }
    /^:/ && substr($1, 2) ~ /@CHAINS@/ && !(($1 " -") in was) { chains[++n] = substr($1, 2) }
    /^-A / && $2 ~ /@CHAINS@/ && ((":" $2 " -") in was) && !($0 in was) { sub(/^-A/, "-D"); rules[++r] = $0 }
    /^-A / && $2 !~ /@CHAINS@/ && !($0 in was) {
      for (i = 3; i < NF; i++) {
        if ((($i == "-j" || $i == "-g") && $(i + 1) ~ /@CHAINS@/) || ($i == "--comment" && $(i + 1) ~ /^"?(cali:|clusterpanel)/)) {
          sub(/^-A/, "-D")
          rules[++r] = $0
          break
        }
      }
    }
    END {
      for (i = 1; i <= r; i++) print rules[i]
      for (i = 1; i <= n; i++) print ":" chains[i] " - [0:0]"
      for (i = 1; i <= n; i++) print "-X " chains[i]
    }'
}
# Prints input for "nft -f" that does the same on a host without iptables-nft. kube-proxy and pod networks have their own.
our_nft_rules() {
  case $tools in *-nft*) return 0 ;; esac
  nft list tables 2>/dev/null | while read -r _ family name; do
    case $name in filter | nat | mangle | raw) ;; *) continue ;; esac
    {
      sed -n "s/^nft $family $name: /was /p" "$before/state" 2>/dev/null
      nft -a -s list table "$family" "$name" 2>/dev/null
    } | awk -v table="$family $name" '
      function is_new(chain) { return chain ~ /@CHAINS@/ && !(("chain " chain) in was) }
      /^was / { was[substr($0, 5)] = 1; next }
      $1 == "chain" { chain = $2; if (is_new(chain)) chains[++n] = chain; next }
      $1 == "}" { chain = "" }
      chain && !is_new(chain) && $(NF - 1) == "handle" {
        rule = $0
        gsub(/^[ \t]+| *# handle [0-9]+$/, "", rule)
        ours = chain ~ /@CHAINS@/ || rule ~ /comment "(cali:|clusterpanel)/
        for (i = 1; i < NF; i++) if (($i == "jump" || $i == "goto") && $(i + 1) ~ /@CHAINS@/) ours = 1
        if (ours && !(rule in was)) print "delete rule", table, chain, "handle", $NF
      }
      END {
        for (i = 1; i <= n; i++) print "flush chain", table, chains[i]
        for (i = 1; i <= n; i++) print "delete chain", table, chains[i]
      }'
  done
}
# Chains that iptables-nft created and that have no rules left. The next function lists tables without chains, and the cluster's own.
our_chains() {
  nft list tables 2>/dev/null | while read -r _ family name; do
    case $name in
      filter | nat | mangle | raw)
        nft -s list table "$family" "$name" | awk '
          /^[ \t]*chain / { chain = $2; empty = chain ~ /^(INPUT|FORWARD|OUTPUT|PREROUTING|POSTROUTING)$/ || chain ~ /@CHAINS@/; next }
          /policy drop/ || (chain && !/^[ \t]*(type .* hook .*|[}]|#.*|)$/) { empty = 0 }
          /^[ \t]*[}]$/ { if (chain && empty) print chain; chain = "" }' | while read -r chain; do
          was "nft $family $name: chain $chain" || echo "$family $name $chain"
        done ;;
    esac
  done
}
our_tables() {
  nft list tables 2>/dev/null | while read -r _ family name; do
    case $name in
      kube-proxy | clusterpanel_apilb) echo "$family $name" ;;
      calico | calico-arp | flannel-ipv[46] | cni_hostport | cni_plugins_masquerade)
        was "nft $family $name: table $family $name" || echo "$family $name" ;;
      filter | nat | mangle | raw)
        was "nft $family $name: table $family $name" ||
          nft -s list table "$family" "$name" | grep -q 'chain ' ||
          echo "$family $name" ;;
    esac
  done
}
# The cluster's rules in ufw, and firewalld's zones with the cluster's ports. Before firewalld 0.9, the panel must add them to each zone.
our_ufw_rules() {
  if command -v ufw >/dev/null 2>&1; then ufw show added 2>/dev/null | sed -n "s/^ufw \(.*\) comment 'clusterpanel'\$/\1/p"; fi
}
our_firewalld_zones() { grep -l '<service name="clusterpanel"/>' /etc/firewalld/zones/*.xml 2>/dev/null || :; }
# Sets of kube-proxy and Calico.
our_sets() { if command -v ipset >/dev/null 2>&1; then ipset list -n 2>/dev/null | grep -E '^(KUBE-|cali)'; fi; }
# Virtual services for the addresses of Services, and for node ports.
our_services() {
  if [ -e /proc/net/ip_vs ]; then ipvsadm -Sn 2>/dev/null; fi | awk '/^-A/' | while read -r line; do
    was "ipvs $line" || echo "$line"
  done | awk -v net=@SERVICES@ '
    function number(a, p) { split(a, p, "."); return ((p[1] * 256 + p[2]) * 256 + p[3]) * 256 + p[4] }
    BEGIN { split(net, n, "/"); size = 2 ^ (32 - n[2]); first = int(number(n[1]) / size) }
    { split($3, s, ":"); if (int(number(s[1]) / size) == first || (s[2] >= 30000 && s[2] <= 32767)) print $2, $3 }'
}
# Restores a file without the panel's lines. If nobody else has changed it, it is identical to the original, even in its last newline.
give_back() {
  if awk 1 "$before/$3" 2>/dev/null | cmp -s - "$2"; then cat "$before/$3" > "$1"; else cat "$2" > "$1"; fi
}
