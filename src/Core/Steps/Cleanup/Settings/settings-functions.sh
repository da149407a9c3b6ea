## Which settings of the host go back. Settings that others have changed or need by now stay.
## Reads: $before $pod_links
. guards-function.sh
has_new_links() {
  link_names up | grep -vE -e "$pod_links" -e '^veth' |
    while read -r link; do was "link $link" || echo "$link"; done | grep . > /dev/null
}
# "is_set_by_cluster KEY VALUE": the values of the panel, kubelet and kube-proxy.
is_set_by_cluster() {
  case ${1##*.} in
    rp_filter | panic_on_oom | conn_reuse_mode) [ "$2" = 0 ] ;;
    arp_announce) [ "$2" = 2 ] ;;
    panic | *_syn_sent) [ "$2" = 10 ] ;;
    root_maxkeys) [ "$2" = 1000000 ] ;;
    root_maxbytes) [ "$2" = 25000000 ] ;;
    nf_conntrack_max) [ "$2" = 131072 ] || [ "$2" = $(($(nproc) * 32768)) ] ;;
    *_established) [ "$2" = 86400 ] ;;
    *_close_wait) [ "$2" = 3600 ] ;;
    # Docker, libvirt and VPNs turn these on without a file.
    ip_forward | forwarding | bridge-nf-call-*) [ "$2" = 1 ] && ! has_new_links ;;
    *) [ "$2" = 1 ] ;;
  esac
}
# Prints "FILE VALUE" for each sysctl that still has the cluster's value. It gets that of a newer file, or else the recorded one.
sysctls_to_restore() {
  newer=$(for conf in /usr/lib/sysctl.d/*.conf /run/sysctl.d/*.conf /etc/sysctl.d/*.conf /etc/sysctl.conf; do
    if [ -e /var/lib/clusterpanel/sysctl-conf ] && cksum 2> /dev/null < "$conf" | cmp -s - /var/lib/clusterpanel/sysctl-conf; then
      continue
    fi
    if ! is_kept "$conf" || ! is_as_left "$conf"; then find -H "$conf" -cnewer "$before/done" -exec awk 1 {} + 2> /dev/null || :; fi
  done | tr -d ' \t\r' | tr / .)
  listed sysctl | awk '{ file = $1; gsub(/[.]/, "/", file); print "/proc/sys/" file, $0 }' | while read -r sysctl key _ recorded; do
    [ -e "$sysctl" ] || continue
    now=$(cat "$sysctl") || continue
    [ "$now" != "$recorded" ] || continue
    wanted=$(echo "$newer" | sed -n "s/^-\{0,1\}$key=\([0-9]*\)\$/\1/p" | tail -n 1)
    if [ "$now" != "$wanted" ] && is_set_by_cluster "$key" "$now"; then
      echo "$sysctl ${wanted:-$recorded}"
    fi
  done
}
swaps_to_restore() {
  listed swaps | tail -n +2 | while read -r swap _; do [ ! -e "$swap" ] || grep -q "^${swap}[[:space:]]" /proc/swaps || echo "$swap"; done
}
# Restores a file without the panel's lines. If nobody else has changed it, it is identical to the original, even in its last newline.
give_back() {
  if awk 1 "$before/$3" 2>/dev/null | cmp -s - "$2"; then cat "$before/$3" > "$1"; else cat "$2" > "$1"; fi
}
