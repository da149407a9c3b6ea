cat > command.sh <<'CLUSTERPANEL_COMMAND'
@COMMAND@
CLUSTERPANEL_COMMAND
# The command runs again only if the host has restarted in the middle, and not forever: it may restart the host itself.
unit=${PWD##*/}
starts=/var/lib/clusterpanel/command-starts
read -r boot < /proc/sys/kernel/random/boot_id
grep -q "^$unit " "$starts" 2>/dev/null || : > "$starts"
if grep -qxF "$unit $boot" "$starts"; then
  echo "the command did not succeed, and does not run a second time by itself: see its output above, then retry" >&2
  exit 1
fi
echo "$unit $boot" >> "$starts"
if [ "$(wc -l < "$starts")" -gt 2 ]; then
  echo "the host restarted twice while the command ran. Let the panel restart hosts, not the command" >&2
  exit 1
fi
# After apt, Ubuntu's needrestart restarts every service with outdated libraries, and so also the one that runs this script.
if [ -d /etc/needrestart/conf.d ]; then
  trap 'rm -f /etc/needrestart/conf.d/clusterpanel.conf' EXIT
  trap 'exit 1' TERM
  echo "\$nrconf{override_rc}{qr(^$unit)} = 0;" > /etc/needrestart/conf.d/clusterpanel.conf
fi
command=$PWD/command.sh
cd /
export HOME=/root DEBIAN_FRONTEND=noninteractive
## The panel interprets some exit codes itself. A program that continues in the background must not keep the host's lock.
code=0
timeout -k 30 @MINUTES@m sh "$command" < /dev/null 9>&- || code=$?
case $code in
  0) ;;
  124 | 137) echo "the command was stopped with $code, probably at its timeout of @MINUTES@ min" >&2; exit 1 ;;
  *) echo "the command exited with $code" >&2; exit 1 ;;
esac
