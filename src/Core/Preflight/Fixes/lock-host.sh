## Begins a fix or its undoing: sets the shell's options, and takes the host's lock. Fails if a panel has its data in the folder of nodes.
set -eu
umask 022
. environment.sh
. panel-data-function.sh
if has_panel_data; then
  echo "a panel has its data in /var/lib/clusterpanel; first run there: sudo clusterpanel move-data" >&2
  exit 1
fi
mkdir -p /var/lib/clusterpanel/fixes
exec 9>>/var/lib/clusterpanel/lock
if ! flock -w 20 9; then
  echo "another command of the panel still runs on this host" >&2
  exit 1
fi
