## What the tests of a node's parts begin with. A caller can set $patience to a time limit other than four seconds.
## Reads: $patience
. environment.sh
## "status_of URL [OPTION…]" prints the HTTP status, "silent" after the time limit, or "closed" if the connection fails.
# shellcheck disable=SC2317,SC2329
status_of() {
  status=$(timeout "${patience:-4}" curl -s -o /dev/null -w '%{http_code}' --noproxy '*' "$@")
  case $?:$status in
    124:*) echo silent ;;
    *:000) echo closed ;;
    *) echo "$status" ;;
  esac
}
## A program whose port is closed has exited, or listens elsewhere. The causes of a node's failure name the first.
# shellcheck disable=SC2317,SC2329
is_unhealthy() { case $(status_of "$@") in silent | 5??) ;; *) return 1 ;; esac; }
