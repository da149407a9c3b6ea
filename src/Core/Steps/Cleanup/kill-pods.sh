## Kills all processes of pods, and removes their cgroups.
systemctl stop kubepods.slice 2>/dev/null || :
find /sys/fs/cgroup -path '*kubepods*' -name cgroup.procs -exec cat {} + 2>/dev/null | grep -vx 0 | sort -u | while read -r pid; do
  kill -KILL "$pid" 2>/dev/null || :
done
find /sys/fs/cgroup -depth -type d -path '*kubepods*' -exec rmdir {} \; 2>/dev/null || :
