. environment.sh
. set-aside-function.sh
## kubeadm gives kubelet the file of systemd-resolved if that runs. systemd-resolved creates the folder when it starts.
resolver=/etc/resolv.conf
if [ -d /run/systemd/resolve ] && systemctl is-active -q systemd-resolved 2>/dev/null; then
  resolver=/run/systemd/resolve/resolv.conf
fi
if [ -r "$resolver" ]; then echo "resolver $resolver"; else echo "no-resolver $resolver"; fi
for f in /proc/sys/net/ipv4/conf/*/rp_filter; do
  # Some shells read byte by byte, and the kernel returns only the first one, without an end of line. "read" fails then.
  read -r strict < "$f" || :
  if [ "$strict" = 1 ]; then
    f=${f%/rp_filter}
    echo "strict ${f##*/}"
  fi
done 2>/dev/null
## nft also lists the chains of iptables, except those of iptables-legacy, whose tables are in this file.
legacy=
if read -r _ < /proc/net/ip_tables_names || ! command -v nft; then legacy=yes; fi >/dev/null 2>&1
## One program reads everything else, because starting programs is most of the work.
printf '%s\n' @NAMES@ | set_aside - /etc/hosts 2>/dev/null | awk -v resolver="$resolver" -v legacy="$legacy" -v ranges='@RANGES@' '
  ## One line each, without comments and what a terminal would interpret.
  function plain(text) {
    sub(/#.*/, "", text)
    gsub(/[\t\r]/, " ", text)
    gsub(/[^ -~]/, "?", text)
    return substr(text, 1, 200)
  }
  function list(key, file, begin,   line) {
    while ((getline line < file) > 0) if (sub("^[ \t]*" begin, "", line)) print key, plain(line)
    close(file)
  }
  ## Only where a proxy is set, because the value can contain a password.
  function proxies(where, line,   name, count, i, direct) {
    name = tolower(line)
    sub(/^[ \t]*(export[ \t]+)?/, "", name)
    if (name ~ /^https?_proxy=./ && !(where in proxied)) { proxied[where] = 1; print "proxy", where }
    if (name !~ /^no_proxy=/) return
    sub(/^[^=]*=/, "", line)
    count = split(line, direct, /["\047, ]/)
    for (i = 1; i <= count; i++) print "no-proxy", plain(direct[i])
  }
  ## The kernel prints 10.0.0.11 as 0B00000A.
  function byte(hex, at) { return 16 * index(digits, substr(hex, at, 1)) + index(digits, substr(hex, at + 1, 1)) }
  function dotted(hex) { return byte(hex, 7) "." byte(hex, 5) "." byte(hex, 3) "." byte(hex, 1) }
  function number(ip,   part) {
    split(ip, part, ".")
    return ((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]
  }
  ## Prints the routes to a part of the range or to all of it.
  function routes(file, range,   part, first, size, line, field, to, covered, bits) {
    split(range, part, "/")
    first = number(part[1])
    size = 2 ^ (32 - part[2])
    while ((getline line < file) > 0) {
      split(line, field, " ")
      to = dotted(field[2])
      covered = 4294967296 - number(dotted(field[8]))
      if (number(to) < first || number(to) + covered > first + size) continue
      for (bits = 32; covered > 1; covered = covered / 2) bits--
      print "route", (bits < 32 ? to "/" bits : to), (field[1] == "*" ? "" : field[1])
    }
    close(file)
  }
  BEGIN {
    digits = "123456789ABCDEF"
    list("sources", "/etc/nsswitch.conf", "hosts:")
    list("nameserver", resolver, "nameserver[ \t]")
    list("upstream", "/run/NetworkManager/no-stub-resolv.conf", "nameserver[ \t]")
    list("upstream", "/run/dnsmasq/resolv.conf", "nameserver[ \t]")
    count = split(ranges, each, " ")
    for (i = 1; i <= count; i++) routes("/proc/net/route", each[i])
    while ((getline line < "/etc/environment") > 0) proxies("/etc/environment", line)
    while (("systemctl show-environment 2>/dev/null" | getline line) > 0) proxies("systemd", line)
    while (legacy && ("iptables-save 2>/dev/null" | getline line) > 0) {
      if (line ~ /^[*]/) rules = line
      if (rules == "*filter" && line ~ /^:FORWARD DROP/) print "forwarded dropped"
    }
    ## The chain of iptables is FORWARD. The owner can have others, too, which drop packets that it accepts.
    while (("nft list chains 2>/dev/null" | getline line) > 0) {
      split(line, word, " ")
      if (word[1] == "table") table = word[2] " " word[3]
      if (word[1] == "chain") chain = word[2]
      if (table ~ /^ip6 / || line !~ /hook forward .*policy drop/) continue
      if (chain != "FORWARD") print "forward-table", table
      else if (table == "ip filter") print "forwarded dropped"
    }
  }
  sub(/^#clusterpanel# /, "") { print "line", plain($0) }'
. try-peers.sh
echo "end ok"
