#!/bin/sh
# Balances the API server's VIP over all masters in this host's kernel. Part of ClusterPanel; do not edit.
# Usage: apilb          watches the masters where apilb-program cannot; the rules stay when it ends
#        apilb begin    sets the rules and ends, so that the VIP works before kubelet starts
#        apilb status   prints the state of each master, with its open connections
#        apilb clean    removes the rules and the route
## Workers keep this script. After a change of it or of its parts, add the previous hash to EarlierBalancerScripts.
. environment.sh
conf=/etc/clusterpanel/apilb.conf
run=/run/clusterpanel-apilb
mkdir -p "$run"
. "$conf"

. apilb-kernel.sh

# STATES: the masters that had one of these states last, in this script or in the program.
recorded() { awk -v states="^($1)\$" '$1 == "master" && $3 ~ states { print $2 }' "$run/state" 2>/dev/null | tr '\n' ' '; }

# Serves the masters that were ready last, or else all. Closes nothing, because the unit restarts whenever the masters change.
begin() {
  last=$(recorded in) active='' leaving=''
  for m in $MASTERS; do
    if among "$m" "$last"; then active="$active${active:+ }$m"; fi
  done
  active=${active:-$MASTERS}
  for m in $(recorded 'in|leaving'); do among "$m" "$MASTERS" || leaving="$leaving $m"; done
  # The program leaves their connections open until then.
  for m in $leaving; do [ -s "$run/until-$m" ] || echo $(($(date +%s) + 60)) > "$run/until-$m"; done
  set_rules "$active" "$leaving" || return 1
  record
  [ "$active " = "$last" ] || echo "$VIP:$PORT is served by: $active ($MODE)"
}

# 401 and 403 come from an API server that forbids anonymous requests, 429 from a busy one.
lives() { case $1 in 200 | 401 | 403 | 429) return 0 ;; *) return 1 ;; esac; }
request() { curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert /etc/clusterpanel/ca.crt -m 2 "https://$1:$PORT/readyz"; }
probe() {
  code=$(request "$1")
  # While etcd changes its leader, healthy masters respond with 500 for some milliseconds.
  lives "$code" || [ "$code" = 000 ] || { sleep 1; code=$(request "$1"); }
  echo "${code:-000}" > "$run/probe-$1"
}

# Writes the state, for the panel and for the next start.
record() {
  echo "mode $MODE" > "$run/state.new"
  for m in $MASTERS $leaving; do
    state=out was='' since='' code=000
    if among "$m" "$leaving"; then state=leaving; elif [ -n "$expected" ] && among "$m" "$active"; then state=in; fi
    [ ! -s "$run/since-$m" ] || read -r was since < "$run/since-$m"
    [ "$was" = "$state" ] || { since=$(date +%s); echo "$state $since" > "$run/since-$m"; }
    [ ! -s "$run/probe-$m" ] || read -r code < "$run/probe-$m"
    echo "master $m $state $code $since" >> "$run/state.new"
  done
  mv -f "$run/state.new" "$run/state"
}

round() {
  (for m in $MASTERS; do probe "$m" & done; wait)
  ready='' gone=''
  for m in $MASTERS; do
    if read -r code < "$run/probe-$m" && lives "$code"; then ready="$ready${ready:+ }$m"; fi
  done
  if [ -n "$ready" ]; then
    kept=
  else
    [ -n "$kept" ] || echo "no master is ready; keeping the list: $active"
    kept=yes ready=$active
  fi
  for m in $active $leaving; do among "$m" "$ready" || gone="$gone $m"; done

  if [ -n "$expected" ] && [ "$(kernel)" != "$expected" ]; then
    echo "the rules for $VIP were gone; setting them again"
    expected=
  fi
  if { [ "$ready" != "$active" ] || [ -n "$gone" ] || [ -z "$expected" ]; } && serve "$ready" '' "$gone"; then
    echo "$VIP:$PORT is served by: $ready ($MODE)"
    active=$ready leaving=''
  fi
  record
}

case ${1:-} in
  begin) begin ;;
  status)
    echo "now $(date +%s)"
    [ -e "$run/state" ] && while read -r kind name rest; do
      if [ "$kind" = master ]; then echo "master $name $rest $("${MODE}_ports" "$name" | wc -l)"; else echo "$kind $name"; fi
    done < "$run/state" ;;
  clean)
    "${MODE}_clean"
    ip route del "$VIP/32" 2>/dev/null || : ;;
  *)
    trap 'exit 0' TERM INT
    kept=
    begin
    while :; do
      sleep 2 &
      previous=$MODE
      . "$conf"
      [ "$previous" = "$MODE" ] || "${previous}_clean"
      round
      wait
    done ;;
esac
