. environment.sh
## The kernel only counts ticks since boot, so the usage is the difference of two samples.
{ head -n 1 /proc/stat; sleep 1; head -n 1 /proc/stat; } | awk '
  { all = $2 + $3 + $4 + $5 + $6 + $7 + $8 + $9 - all; idle = $5 + $6 - idle }
  END { printf "busy %.0f\n", (all > 0 && idle >= 0 ? 100 * (all - idle) / all : 0) }'
echo "cpus $(nproc)"
awk '{ printf "load %.0f\n", $1 * 100 }' /proc/loadavg
echo "uptime $(cut -d . -f 1 /proc/uptime)"
awk '/^Mem(Total|Available):/ { print $1, $2 }' /proc/meminfo
for unit in @UNITS@; do echo "unit $unit $(timeout 3 systemctl is-active "$unit" 2>/dev/null)"; done
## Not all file systems: a volume whose server is gone would block df.
for option in k i; do
  timeout 3 df "-P$option" / /var/lib/containerd /var/lib/docker /var/lib/etcd /var/lib/kubelet /var/log 2>/dev/null |
    awk -v key="df-$option" 'NR > 1 && !seen[$6]++ { print key, $6, $3, $4 }'
done
