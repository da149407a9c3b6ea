set -eu
umask 022
. environment.sh
mkdir -p /var/lib/clusterpanel/fixes
exec 9>>/var/lib/clusterpanel/lock
if ! flock -w 20 9; then
  echo "another command of the panel still runs on this host" >&2
  exit 1
fi
