## Lists the cluster's rules in iptables, nftables and firewalls. $tools has the variants of iptables that this host has.
## Nothing is ever flushed as a whole.
## Reads: $before
## Sets: $tools
tools=
for t in iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do
  if command -v "$t-save" >/dev/null 2>&1; then tools="$tools $t"; fi
done
[ -n "$tools" ] || ! command -v iptables-save >/dev/null 2>&1 || tools='iptables ip6tables'
# The chains of kube-proxy, kubelet and pod networks. Calico itself deletes any other chain with its prefix.
chains='^KUBE-((EXTERNAL-)?SERVICES|NODEPORTS|NODE-PORT|HOSTPORTS|POSTROUTING|FORWARD|(PROXY-|SOURCE-RANGES-)?FIREWALL|MARK-(MASQ|DROP))$'
chains=$chains'|^KUBE-(LOAD-BALANCER|IPVS-(OUT-)?FILTER|IPTABLES-HINT|(KUBELET|PROXY)-CANARY)$'
chains=$chains'|^KUBE-(SVC|SVL|SEP|EXT|FW|XLB|HP|ROUTER|NWPLCY|POD-FW)-|^FLANNEL-(FWD|POSTRTG)$|^cali-'
chains=$chains'|^clusterpanel-(input|forward|members)$'
# Those of CNI plugins also serve Podman and nerdctl. The rule that leads to a container's chain names its network.
networks=" $(pod_networks | tr '\n' ' ')" shares_cni=''
for pair in $(for t in $tools; do "$t-save" -t nat 2> /dev/null || :; done |
  sed -n 's/.*name: \\"\([A-Za-z0-9_.-]*\)\\" id: .* -j \(CNI-[A-Za-z0-9-]*\)$/\1=\2/p'); do
  case $networks in *" ${pair%=*} "*) chains="$chains|^${pair#*=}\$" ;; *) shares_cni=yes ;; esac
done
for lease in /var/lib/cni/networks/*/[0-9]*; do
  leases=${lease%/*}
  case $networks in *" ${leases##*/} "*) ;; *) [ ! -e "$lease" ] || shares_cni=yes ;; esac
done
[ "$shares_cni" ] || chains=$chains'|^CNI-(HOSTPORT-(DNAT|MASQ|SETMARK)|FORWARD|(DN-|SN-)?[0-9a-f]+)$'
# Prints input for iptables-restore --noflush: rules of other chains that lead to the cluster's chains, then these chains. Of chains that
# existed before the deployment (kubeadm reset leaves some), it prints only the new rules.
our_rules() {
  { sed -n "s/^$1-save $2 /was /p" "$before/state" 2>/dev/null; "$1-save" -t "$2" 2>/dev/null; } | awk -v pattern="$chains" '
    /^was / { was[substr($0, 5)] = 1; next }
    /^:/ && substr($1, 2) ~ pattern && !(($1 " -") in was) { chains[++n] = substr($1, 2) }
    /^-A / && $2 ~ pattern && ((":" $2 " -") in was) && !($0 in was) { sub(/^-A/, "-D"); rules[++r] = $0 }
    /^-A / && $2 !~ pattern && !($0 in was) {
      for (i = 3; i < NF; i++) {
        if ((($i == "-j" || $i == "-g") && $(i + 1) ~ pattern) || ($i == "--comment" && $(i + 1) ~ /^("?cali:|clusterpanel$)/)) {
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
    } | awk -v table="$family $name" -v pattern="$chains" '
      function is_new(chain) { return chain ~ pattern && !(("chain " chain) in was) }
      /^was / { was[substr($0, 5)] = 1; next }
      $1 == "chain" { chain = $2; if (is_new(chain)) chains[++n] = chain; next }
      $1 == "}" { chain = "" }
      chain && !is_new(chain) && $(NF - 1) == "handle" {
        rule = $0
        gsub(/^[ \t]+| *# handle [0-9]+$/, "", rule)
        ours = chain ~ pattern || rule ~ /comment "(cali:|clusterpanel")/
        for (i = 1; i < NF; i++) if (($i == "jump" || $i == "goto") && $(i + 1) ~ pattern) ours = 1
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
        nft -s list table "$family" "$name" 2>/dev/null | awk -v pattern="$chains" '
          /^[ \t]*chain / { chain = $2; empty = chain ~ /^(INPUT|FORWARD|OUTPUT|PREROUTING|POSTROUTING)$/ || chain ~ pattern; next }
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
      cni_hostport | cni_plugins_masquerade)
        [ "$shares_cni" ] || was "nft $family $name: table $family $name" || echo "$family $name" ;;
      calico | calico-arp | flannel-ipv[46]) was "nft $family $name: table $family $name" || echo "$family $name" ;;
      filter | nat | mangle | raw)
        was "nft $family $name: table $family $name" ||
          nft -s list table "$family" "$name" 2>/dev/null | grep -q 'chain ' ||
          echo "$family $name" ;;
    esac
  done
}
# The cluster's rules in ufw, and firewalld's zones with the cluster's ports. Before firewalld 0.9, the panel must add them to each zone.
our_ufw_rules() {
  if command -v ufw >/dev/null 2>&1; then ufw show added 2>/dev/null | sed -n "s/^ufw \(.*\) comment 'clusterpanel'\$/\1/p"; fi
}
our_firewalld_zones() { grep -lE '<service name="clusterpanel(-members)?"/>' /etc/firewalld/zones/*.xml 2>/dev/null || :; }
