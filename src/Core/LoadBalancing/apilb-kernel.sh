## The kernel's rules for the virtual IP, for apilb and apilb-rules.
## The includer first reads apilb.conf, which has MODE, PORT, SOURCE and VIP. $expected is what "kernel" printed after the rules were set,
## or empty if they are not set.
## Sets: $expected
expected='' homeless='' failed=''
among() { case " $2 " in *" $1 "*) return 0 ;; *) return 1 ;; esac; }

# The interface that holds our address; the VIP has no interface of its own, only a route that fixes the source address.
device() { ip -o -4 addr show | awk -v a="$SOURCE" '{ split($4, p, "/"); if (p[1] == a) { print $2; exit } }'; }
set_route() {
  d=$(device)
  if [ -z "$d" ]; then
    [ -n "$homeless" ] || echo "no interface has the address $SOURCE"
    homeless=yes
    return 1
  fi
  homeless=
  ip route replace "$VIP/32" dev "$d" src "$SOURCE"
}

nftables_rules() { nft list chain ip clusterpanel_apilb output 2>/dev/null; }
nftables_set() {
  n=0 map=
  for m in $1; do map="$map${map:+, }$n : $m"; n=$((n + 1)); done
  nft -f - <<NFT
table ip clusterpanel_apilb
delete table ip clusterpanel_apilb
table ip clusterpanel_apilb {
  chain output {
    type nat hook output priority -100; policy accept;
    ip daddr $VIP tcp dport $PORT dnat to numgen inc mod $n map { $map }
  }
}
NFT
}
# Local ports of the connections to a master.
nftables_ports() {
  conntrack -L -p tcp --orig-dst "$VIP" --reply-src "$1" 2>/dev/null |
    awk '!/ (TIME_WAIT|CLOSE) / { for (i = 1; i <= NF; i++) if ($i ~ /^sport=/) { print substr($i, 7); next } }'
}
nftables_forget() { conntrack -D -p tcp --orig-dst "$VIP" --reply-src "$1" >/dev/null 2>&1; }
nftables_clean() { nft delete table ip clusterpanel_apilb 2>/dev/null; }

# The service and its servers with their weights, without the counters.
ipvs_rules() { ipvsadm -Ln -t "$VIP:$PORT" 2>/dev/null | awk '/^TCP/ || $2 ~ /^[0-9]/ { print $1, $2, $3, $4 }'; }
ipvs_set() {
  ipvsadm -Ln -t "$VIP:$PORT" >/dev/null 2>&1 || ipvsadm -A -t "$VIP:$PORT" -s rr || return 1
  # A server's connections go with it. What a client still sends on one gets to another master, which resets it: kernels that
  # cannot end a socket from outside (ss -K, CONFIG_INET_DIAG_DESTROY) have nothing else. Since Linux 3.11.
  for v in expire_nodest_conn sloppy_tcp; do
    [ ! -e "/proc/sys/net/ipv4/vs/$v" ] || echo 1 > "/proc/sys/net/ipv4/vs/$v"
  done
  have=$(ipvs_rules | awk '$1 == "->" { sub(/:[0-9]*$/, "", $2); printf "%s=%s ", $2, $4 }')
  for m in $1; do
    case " $have" in
      *" $m=1 "*) ;;
      *" $m="*) ipvsadm -e -t "$VIP:$PORT" -r "$m:$PORT" -m -w 1 || return 1 ;;
      *) ipvsadm -a -t "$VIP:$PORT" -r "$m:$PORT" -m -w 1 || return 1 ;;
    esac
  done
  for h in $have; do
    if among "${h%=*}" "$1"; then continue; fi
    if ! among "${h%=*}" "$2"; then
      ipvsadm -d -t "$VIP:$PORT" -r "${h%=*}:$PORT" || return 1
    elif [ "${h#*=}" != 0 ]; then
      ipvsadm -e -t "$VIP:$PORT" -r "${h%=*}:$PORT" -m -w 0 || return 1
    fi
  done
}
ipvs_ports() {
  ipvsadm -Lcn 2>/dev/null |
    awk -v v="$VIP:$PORT" -v d="$1:$PORT" '$5 == v && $6 == d && $3 !~ /^(TIME_WAIT|CLOSE)$/ { sub(/.*:/, "", $4); print $4 }'
}
ipvs_forget() { :; } # expire_nodest_conn does it
ipvs_clean() { ipvsadm -D -t "$VIP:$PORT" 2>/dev/null; }

# What is in the kernel, as one text.
kernel() { "${MODE}_rules"; ip route show "$VIP" 2>/dev/null; }

# Ends what is open to a master. The rules are for new connections only: one that is open stays with its server, and a server that
# stands still would hold kubelet for a quarter of an hour.
cut_off() {
  for p in $("${MODE}_ports" "$1"); do ss -K -t dst "$VIP" dport = ":$PORT" sport = ":$p" >/dev/null 2>&1; done
  "${MODE}_forget" "$1"
}

# READY LEAVING: brings the kernel there. Masters that leave keep the connections they have.
set_rules() {
  expected=
  set_route || return 1
  if ! said=$("${MODE}_set" "$1" "$2" 2>&1); then
    [ "$said" = "$failed" ] || echo "the rules for $VIP cannot be set: $said"
    failed=$said
    return 1
  fi
  failed=
  expected=$(kernel)
}

# READY LEAVING FAILED: failed masters first get no new connections, then lose their open ones, and then leave the rules.
serve() {
  set_rules "$1" "$2 $3" || return 1
  for m in $3; do cut_off "$m"; done
  [ -z "$3" ] || set_rules "$1" "$2"
  [ -n "$expected" ]
}
