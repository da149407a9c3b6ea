## Prints how much arrives: "nothing", only the "small" file, or "all". A visitor of the gateway is no pod, and asks for a host name.
. environment.sh
. test-folder.sh
. within-function.sh
read -r seconds endpoint host
read -r process < $folder/process
size_of() {
  set -- curl -sf -o /dev/null -w '%{size_download}' --noproxy '*' --max-time "$2" "http://$endpoint/$1"
  if [ "$host" ]; then "$@" -H "Host: $host"; else nsenter -t "$process" -n "$@"; fi
}
arrives() { [ "$(size_of "$1" "$3")" = "$2" ]; }
within "$seconds" arrives small 1 2 || { echo nothing; exit; }
## A Service or a route leads to any node, whose own test says whether large packets arrive.
case $endpoint in *:80) echo all; exit ;; esac
if arrives large 1000000 6; then echo all; else echo small; fi
