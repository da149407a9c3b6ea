. host-port-rules-function.sh
if pgrep -x @PROGRAM@ > /dev/null; then
  host_port_rules | awk '{ ports = ports ? ports "," $2 : $2; rule = $4 " " $1 " " $3 } END { if (ports) print rule, ports }'
  exit
fi
## A node with a taint has no gateway, and so no log.
# shellcheck disable=SC2012 # kubelet has chosen the names
log=$(ls -Lt /var/log/pods/traefik_*/traefik/*.log | head -n 1)
words=$([ -z "$log" ] || tail -n 20 "$log" | grep -o 'listen tcp [^"]*address already in use' | tail -n 1)
port=$(echo "$words" | sed -n 's/.*:\([0-9]*\): bind.*/\1/p')
program=$([ -z "$port" ] || ss -tlnp "sport = :$port" | sed -n '2s/.*(("\([^"]*\)".*/\1/p' | tr ' ' _)
[ -z "$program" ] || echo "taken $port $program $words"
