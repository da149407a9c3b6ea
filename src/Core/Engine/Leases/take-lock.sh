exec 9>>/var/lib/clusterpanel/lock
if ! flock -w @SECONDS@ 9; then
  echo "another command of the panel still runs on this host" >&2
  exit @BUSY@
fi
