. environment.sh
## First, because the panel compares it with the moment at which the script started.
date '+time %s.%N'
## Starting a program takes a host longer than most of the work here. The shell therefore reads small files itself, without pipes, for which
## it would copy itself, and asks each program only once.
first_line() {
  line=
  if [ -r "$2" ]; then read -r line < "$2"; fi
  echo "$1 $line"
}
first_line hostname /proc/sys/kernel/hostname
first_line machine-id /etc/machine-id
first_line boot-id /proc/sys/kernel/random/boot_id
while read -r line || [ -n "$line" ]; do
  case $line in PRETTY_NAME=*) echo "os ${line#*=}"; break ;; esac
done 2>/dev/null < /etc/os-release
while read -r key value _; do
  if [ "$key" = MemTotal: ]; then echo "memory $value"; break; fi
done 2>/dev/null < /proc/meminfo
first_line kernel /proc/sys/kernel/osrelease
## Since Linux 6.1.
if [ -r /proc/sys/kernel/arch ]; then first_line machine /proc/sys/kernel/arch; else echo "machine $(uname -m)"; fi
cpus=$(nproc 2>/dev/null) || cpus=$(grep -c ^processor /proc/cpuinfo)
echo "cpus $cpus"
version=
if command -v systemctl >/dev/null 2>&1; then
  ## The library of systemd has the version in its name, except in old versions.
  for f in /lib/systemd/libsystemd-shared-*.so /lib/*-linux-gnu/systemd/libsystemd-shared-*.so; do
    if [ -e "$f" ]; then version=${f##*-shared-}; fi
  done
  if [ -z "$version" ]; then version=$(systemctl --version 2>/dev/null); fi
  version=${version#systemd }
fi
echo "systemd ${version%%[!0-9]*}"
existing=
for p in @MEASURED@; do
  while [ ! -d "$p" ]; do p=${p%/*}; [ -n "$p" ] || p=/; done
  existing="$existing $p"
done
## Ubuntu's new coreutils do not know the name cgroup2fs, and print the two sizes of a block in each other's place.
# shellcheck disable=SC2046,SC2086 # one path for each, and seven words of each
set -- $(stat -f -c '%a %b %s %S %d %c %t' $existing /sys/fs/cgroup 2>/dev/null)
## Many small pieces of output cost the SSH server and the panel more than one.
sizes=
for p in @MEASURED@; do
  if [ $# -lt 7 ]; then break; fi
  size=$3
  if [ "$4" -lt "$size" ]; then size=$4; fi
  sizes="$sizes free $p $(($1 * size / 1024)) size $p $(($2 * size / 1024))"
  ## Some file systems have no fixed number of inodes.
  if [ "$6" != 0 ]; then sizes="$sizes inodes $p $(($5 * 100 / $6))"; fi
  shift 7
done
# shellcheck disable=SC2086 # three words for each line
printf '%s %s %s\n' $sizes
if [ "${7:-}" = 63677270 ]; then echo "cgroup cgroup2fs"; fi
set -- /etc/cloud/cloud.cfg /etc/cloud/cloud.cfg.d/*.cfg
ip addr 2>/dev/null | awk -v ports='@PORTS@' -v cloud="$*" -v flags='@CPU_FLAGS@' '
  ## Not every host has "ss". The kernel lists sockets that listen (0A), with those that are being accepted (03), before all others, and a
  ## busy server has a hundred thousand others. Ports are hexadecimal.
  function listening(file,   line, field) {
    while ((getline line < file) > 0) {
      split(line, field, " ")
      if (field[1] == "sl") continue
      if (field[4] != "0A" && field[4] != "03") break
      sub(/.*:/, "", field[2])
      if (field[4] == "0A" && (field[2] in wanted)) print "port", wanted[field[2]]
    }
    close(file)
  }
  function default_interface(file,   line, field) {
    while ((getline line < file) > 0) {
      split(line, field, " ")
      if (field[2] == "00000000" && field[8] == "00000000" && field[1] != "*") { print "default-interface", field[1]; break }
    }
    close(file)
  }
  function manages_hosts(file,   line, found) {
    while ((getline line < file) > 0) {
      if (tolower(line) ~ /^ *manage_etc_hosts: *["\047]?(true|localhost|template)/) found = 1
    }
    close(file)
    return found
  }
  ## Only x86 has this line.
  function missing_flags(file,   line, flag, count, i) {
    while ((getline line < file) > 0 && line !~ /^flags/) continue
    close(file)
    count = line ~ /^flags/ ? split(flags, flag, " ") : 0
    for (i = 1; i <= count; i++) if (!index(line " ", " " flag[i] " ")) print "missing-cpu-flag", flag[i]
  }
  BEGIN {
    ## A shared address is not that of its holder.
    if ((getline first < "/etc/clusterpanel/floating-ip.conf") > 0) shared[substr(first, index(first, "=") + 1) "/32"] = 1
    if ((getline first < "/etc/clusterpanel/gateway-ip.conf") > 0) shared[substr(first, index(first, "=") + 1) "/32"] = 1
    missing_flags("/proc/cpuinfo")
    count = split(ports, port, " ")
    for (i = 1; i <= count; i++) wanted[sprintf("%04X", port[i])] = port[i]
    listening("/proc/net/tcp")
    listening("/proc/net/tcp6")
    default_interface("/proc/net/route")
    count = split(cloud, settings, " ")
    for (i = 1; i <= count; i++) if (manages_hosts(settings[i])) print "manage-etc-hosts yes"
  }
  /^[0-9]/ && $4 == "mtu" { name = $2; sub(/[:@].*/, "", name); print "mtu", name, $5 }
  / scope global/ && ($1 == "inet" || $1 == "inet6") && !($2 in shared) { print "address", name, $2 }'
{ read -r _; while read -r area _; do echo "swap $area"; done; } 2>/dev/null < /proc/swaps
found=
for c in @COMMANDS@; do
  if command -v "$c"; then found="$found $c"; fi
done >/dev/null 2>&1
# shellcheck disable=SC2086 # one word for each line
printf 'command %s\n' $found
for f in @LEFTOVERS@; do
  if [ -e "$f" ]; then echo "leftover $f"; fi
done
. panel-data-function.sh
if has_panel_data; then echo "leftover @PANEL@"; fi
. read-containerd-function.sh
. read-docker-function.sh
if command -v containerd >/dev/null 2>&1; then read_containerd; echo "runtime containerd $version ${unfit:-$driver}"; fi
if command -v dockerd >/dev/null 2>&1; then
  read_docker
  version=$(echo "$said" | awk '$1 == "Engine:" { server = 1 } server && $1 == "Version:" { print $2; exit }')
  echo "runtime dockerd $version ${unfit:-running}"
fi
fstab=
while read -r area _ type _ || [ -n "$area" ]; do
  case $area in
    '#'*) ;;
    *) if [ "$type" = swap ]; then fstab=/etc/fstab; fi ;;
  esac
done 2>/dev/null < /etc/fstab
## A missing path will be created in its nearest existing parent. "test -w" also fails for root if a file is immutable.
for p in @WRITTEN@ $fstab; do
  # The deployment replaces links to programs and does not change their targets.
  case $p in /usr/bin/*) [ ! -L "$p" ] || continue ;; esac
  while [ ! -e "$p" ] && [ ! -L "$p" ]; do p=${p%/*}; [ -n "$p" ] || p=/; done
  if [ ! -e "$p" ]; then
    echo "dangling $p"
  elif [ ! -w "$p" ]; then
    p=$(readlink -f "$p")
    flags=$(lsattr -d "$p" 2>/dev/null)
    case ${flags%% *} in
      *i*) echo "immutable $p" ;;
      *) echo "read-only $(df -P "$p" | sed -n '2s/.*% //p')" ;;
    esac
  fi
done
## Most hosts have all of them.
if modprobe -n -q -a @MODULES@ ip_vs ip_vs_rr 2>/dev/null; then
  echo "ipvs yes"
else
  ## A kernel without /proc/modules loads none, and has built in what it has.
  if [ -e /proc/modules ] && ! modprobe -n -q -a @MODULES@ 2>/dev/null; then
    for m in @MODULES@; do
      if [ -e "/sys/module/$m" ] || modprobe -n -q "$m" 2>/dev/null; then continue; fi
      ## Without /lib/modules, only its effect reveals one that is built in.
      case $m in
        overlay) grep -qw overlay /proc/filesystems || echo "missing-module $m" ;;
        br_netfilter) [ -e /proc/sys/net/bridge ] || echo "missing-module $m" ;;
        nf_conntrack) [ -e /proc/sys/net/netfilter/nf_conntrack_max ] || echo "missing-module $m" ;;
        *) echo "missing-module $m" ;;
      esac
    done
  fi
  if [ -e /proc/net/ip_vs ] || modprobe -n -q -a ip_vs ip_vs_rr 2>/dev/null; then echo "ipvs yes"; fi
fi
if nft -c 'table ip clusterpanel_check {
  chain c {
    type nat hook output priority -100;
    ip daddr 127.0.0.1 tcp dport 1 dnat to numgen inc mod 1 map { 0 : 127.0.0.1 }
  }
}' 2>/dev/null; then echo "nftables yes"; fi
. guards-function.sh
guard_key='guard '
guards
if [ -d /sys/kernel/security/apparmor ] && read -r enabled < /sys/module/apparmor/parameters/enabled && [ "$enabled" = Y ]; then
  echo "guard AppArmor"
fi
if [ -d /etc/fapolicyd ] && { systemctl is-active -q fapolicyd || systemctl is-enabled -q fapolicyd; } 2>/dev/null; then
  echo "guard fapolicyd"
fi
if [ -s /var/lib/clusterpanel/lease ]; then
  read -r panel cluster _ writer _ < /var/lib/clusterpanel/lease
  echo "owner $panel $cluster $writer"
fi
for f in /var/lib/clusterpanel/fixes/*; do
  if [ -f "$f" ]; then echo "fix ${f##*/}"; fi
done
echo "end ok"
