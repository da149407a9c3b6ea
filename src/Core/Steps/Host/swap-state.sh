if [ "$(sed 1d /proc/swaps | wc -l)" -gt 0 ]; then
  echo "swap is in use: $(sed 1d /proc/swaps | cut -d ' ' -f 1 | tr '\n' ' ')"
  exit 0
fi
if awk '$1 !~ /^#/ && $3 == "swap" { found = 1 } END { exit !found }' /etc/fstab 2>/dev/null; then
  echo "/etc/fstab turns swap on at boot"
  exit 0
fi
echo off
